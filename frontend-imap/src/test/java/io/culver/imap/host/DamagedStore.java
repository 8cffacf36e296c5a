package io.culver.imap.host;

import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.store.BlobRows;
import io.culver.mailbox.store.BlobStore;
import io.culver.mailbox.store.LogEntry;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.ForwardingLog;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A store in which tests can damage or delete data. */
public final class DamagedStore extends ForwardingLog {
    private final List<BlobId> blobs = new CopyOnWriteArrayList<>();
    private final Set<BlobId> damagedBlobs = ConcurrentHashMap.newKeySet();
    private final Set<BlobId> lostBlobs = ConcurrentHashMap.newKeySet();
    private final Set<ModSeq> damagedEntries = ConcurrentHashMap.newKeySet();

    private final Store ports;
    private volatile boolean isWithoutCheckpoints;

    public DamagedStore(Store store) {
        super(store.accountLog());
        ports = ReplacedPort.in(ReplacedPort.in(store, this), new Blobs(store.blobs()));
    }

    /** The store with the damage. */
    Store ports() {
        return ports;
    }

    /**
     * Damages a stored message.
     *
     * @param beforeLast how many messages were stored after this one
     */
    public void damageMessage(int beforeLast) {
        damagedBlobs.add(blobs.get(blobs.size() - 1 - beforeLast));
    }

    /**
     * Deletes the octets of a stored message.
     *
     * @param beforeLast how many messages were stored after this one
     */
    public void loseMessage(int beforeLast) {
        lostBlobs.add(blobs.get(blobs.size() - 1 - beforeLast));
    }

    /** Damages the log entry with this number in every account. */
    public void damageEntry(long seq) {
        damagedEntries.add(new ModSeq(seq));
    }

    /** Ignores new checkpoints, so that accounts are read from their logs. */
    public void ignoreCheckpoints() {
        isWithoutCheckpoints = true;
    }

    private static Octets flipped(Octets octets) {
        byte[] bytes = octets.toArray();
        bytes[bytes.length / 2] ^= 8;
        return Octets.wrap(bytes);
    }

    @Override
    public List<LogEntry> entries(AccountId account, ModSeq since, int limit) {
        List<LogEntry> entries = new ArrayList<>(super.entries(account, since, limit));
        entries.replaceAll(it ->
                damagedEntries.contains(it.seq())
                        ? new LogEntry(it.seq(), it.commit(), flipped(it.entry()))
                        : it);
        return entries;
    }

    @Override
    public boolean install(
            AccountId account, Optional<Checkpoint> previous, Checkpoint next, ModSeq floor) {
        return !isWithoutCheckpoints && super.install(account, previous, next, floor);
    }

    private final class Blobs extends BlobRows {
        private final BlobStore chunks;

        Blobs(BlobStore chunks) {
            this.chunks = chunks;
        }

        @Override
        public void putUnencrypted(BlobId blob, int chunk, Octets octets) {
            if (chunk == 0) {
                blobs.add(blob);
            }
            chunks.putUnencrypted(blob, chunk, octets);
        }

        @Override
        public Octets getUnencrypted(BlobId blob, int chunk) {
            if (lostBlobs.contains(blob)) {
                throw new MailException(MailError.NO_SUCH_MESSAGE, "The message no longer exists");
            }
            Octets octets = chunks.getUnencrypted(blob, chunk);
            return damagedBlobs.contains(blob) ? flipped(octets) : octets;
        }

        @Override
        public void delete(BlobId blob, int count) {
            chunks.delete(blob, count);
        }
    }
}
