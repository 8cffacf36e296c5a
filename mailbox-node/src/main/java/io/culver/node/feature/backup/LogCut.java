package io.culver.node.feature.backup;

import io.culver.mailbox.codec.ArchiveCodec;
import io.culver.mailbox.codec.CheckpointRoot;
import io.culver.mailbox.codec.EntryCodec;
import io.culver.mailbox.codec.RetainedPast.Archive;
import io.culver.mailbox.codec.RootCodec;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.limits.BackupLimits;
import io.culver.mailbox.store.CommitId;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.LoadedRows;
import io.culver.mailbox.store.LogEntry;
import io.culver.mailbox.store.SnapshotStore;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.EntryHash;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Cuts a restored log at its first gap. Replicas are copied at different moments, so one that
 * missed a commit may bring later ones, and even checkpoints. Every acknowledged commit is on two
 * replicas of three: so none that was acknowledged before the backup began is cut off.
 *
 * <p>The log gets a head that it once had, with the checkpoint of that time. Can be repeated after
 * a failure.
 */
final class LogCut {
    private final AccountId account;
    private final SnapshotStore objects;
    private final LoadedRows rows;
    private final Head found;
    private final NavigableMap<Long, LogEntry> entries = new TreeMap<>();

    LogCut(AccountId account, Head found, SnapshotStore objects, LoadedRows rows) {
        this.account = account;
        this.found = found;
        this.objects = objects;
        this.rows = rows;
        rows.entries(account, found.floor()).forEach(it -> entries.put(it.seq().value(), it));
    }

    /**
     * The result.
     *
     * @param isCut whether the head was replaced
     * @param nextEmail the first email id that the log has not reserved
     */
    record Result(boolean isCut, EmailId nextEmail) {}

    /**
     * Fails with {@code CORRUPTION}, and changes nothing, if the gap is older than the backup or
     * the log cannot be cut.
     */
    Result cut(Instant begun) {
        Optional<Checkpoint> checkpoint = found.checkpoint();
        Optional<CheckpointRoot> root = checkpoint.map(this::root);
        var gap = new ModSeq(Math.min(lastBeforeGap(), found.seq().value()));
        ModSeq end = root.map(it -> it.counters().lives().lastUpTo(gap)).orElse(gap);
        if (found.seq().isAfter(gap)
                && rows.writtenAfter(account, gap)
                        .isBefore(begun.minus(BackupLimits.CASSANDRA_CLOCKS))) {
            throw damaged(
                    "The log lacks entry "
                            + gap.next().value()
                            + ", which is older than the backup");
        }
        List<Archive> archives = new ArrayList<>();
        while (root.isPresent() && root.get().counters().seq().isAfter(end)) {
            archives.addAll(root.get().retained().archives());
            checkpoint = root.get().previous();
            root = checkpoint.map(this::root);
        }
        boolean isCut = !end.equals(found.seq()) || !checkpoint.equals(found.checkpoint());
        if (isCut) {
            ModSeq floor = archives.isEmpty() ? found.floor() : floor(root, archives);
            replaceHead(end, checkpoint, root, floor, archives);
        }
        entries.tailMap(end.value(), false)
                .values()
                .forEach(it -> rows.deleteEntry(account, it.seq()));
        return new Result(isCut, nextEmail(root, end));
    }

    private long lastBeforeGap() {
        long last = found.floor().value();
        while (entries.containsKey(last + 1)) {
            last++;
        }
        return last;
    }

    private CheckpointRoot root(Checkpoint checkpoint) {
        return RootCodec.decode(objects.get(account, checkpoint.root()), checkpoint.root());
    }

    /**
     * The floor that the log had with this checkpoint.
     *
     * @param later the archives of the checkpoints after it
     */
    private static ModSeq floor(Optional<CheckpointRoot> root, List<Archive> later) {
        List<Archive> own = root.map(it -> it.retained().archives()).orElse(List.of());
        return own.isEmpty()
                ? new ModSeq(
                        later.stream().mapToLong(it -> it.first().value()).min().orElseThrow() - 1)
                : new ModSeq(
                        root.orElseThrow().counters().lives().after(own.getLast().last()).value()
                                - 1);
    }

    private void replaceHead(
            ModSeq end,
            Optional<Checkpoint> checkpoint,
            Optional<CheckpointRoot> root,
            ModSeq floor,
            List<Archive> archives) {
        archives.stream()
                .distinct()
                .filter(it -> it.last().isAfter(floor) && !it.first().isAfter(end))
                .forEach(this::unpack);
        List<LogEntry> kept =
                List.copyOf(entries.subMap(floor.value(), false, end.value(), true).values());
        checkChain(kept, end.value() - floor.value());
        Optional<EntryHash> hash =
                kept.isEmpty()
                        ? root.flatMap(CheckpointRoot::hash)
                        : Optional.of(EntryHash.of(kept.getLast().entry()));
        Optional<CommitId> commit =
                kept.isEmpty() ? hash.map(LogCut::commit) : Optional.of(kept.getLast().commit());
        kept.stream()
                .filter(it -> !it.seq().isAfter(found.floor()))
                .forEach(it -> rows.putEntry(account, it));
        rows.putHead(account, found.seq(), new Head(end, commit, hash, checkpoint, floor));
    }

    private void unpack(Archive archive) {
        ModSeq seq = archive.first();
        for (Octets entry : ArchiveCodec.decode(objects.get(account, archive.id()), archive.id())) {
            entries.putIfAbsent(seq.value(), new LogEntry(seq, commit(EntryHash.of(entry)), entry));
            seq = seq.next();
        }
    }

    /** Archives have no ids of commits, and any unique one does. */
    private static CommitId commit(EntryHash hash) {
        return new CommitId(hash.value());
    }

    private static void checkChain(List<LogEntry> kept, long count) {
        if (kept.size() != count) {
            throw damaged("The log has a gap, and its archives lack the entries before it");
        }
        for (int i = 1; i < kept.size(); i++) {
            EntryHash predecessor = EntryCodec.decode(kept.get(i).entry()).predecessor();
            if (!predecessor.equals(EntryHash.of(kept.get(i - 1).entry()))) {
                throw damaged(
                        "Log entry "
                                + kept.get(i).seq().value()
                                + " does not follow the one before it");
            }
        }
    }

    private EmailId nextEmail(Optional<CheckpointRoot> root, ModSeq end) {
        long next = root.map(it -> it.counters().nextEmail()).orElse(1L);
        long since = root.map(it -> it.counters().seq().value()).orElse(0L);
        for (LogEntry it : entries.subMap(since, false, end.value(), true).values()) {
            if (EntryCodec.decode(it.entry()).entry().change()
                    instanceof Change.EmailIdsReserved(EmailId first, int count)) {
                next = first.value() + count;
            }
        }
        return new EmailId(next);
    }

    private static MailException damaged(String text) {
        return new MailException(MailError.CORRUPTION, text);
    }
}
