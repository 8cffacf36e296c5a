package io.culver.search.copy;

import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.IndexCopy;
import io.culver.model.IndexFile;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.search.limits.SearchLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** Stores copies in memory. Keeps unused files, so that tests can set an old copy again. */
public class MemoryCopies implements CopyStore {
    private final Map<AccountId, Found> found = new HashMap<>();
    private final Map<BlobId, Map<Long, Octets>> files = new HashMap<>();
    private int writes;

    /** The current copy of an account. */
    public synchronized IndexCopy copy(AccountId account) {
        return find(account).copy().orElseThrow();
    }

    /** The number of written pieces. */
    public synchronized int writes() {
        return writes;
    }

    /** Sets an account's copy. Its files must already be stored here. */
    public synchronized void set(AccountId account, IndexCopy copy) {
        found.put(account, new Found(Optional.of(UUID.randomUUID()), Optional.of(copy)));
    }

    /** Flips a bit of a file. */
    public synchronized void flip(IndexFile file, long at) {
        long piece = at / SearchLimits.COPY_PIECE * SearchLimits.COPY_PIECE;
        byte[] octets = pieces(file.blob()).getOrDefault(piece, Octets.EMPTY).toArray();
        octets[(int) (at - piece)] ^= 1;
        pieces(file.blob()).put(piece, Octets.wrap(octets));
    }

    /** Deletes a file. */
    public synchronized void lose(IndexFile file) {
        files.remove(file.blob());
    }

    @Override
    public synchronized Found find(AccountId account) {
        return found.getOrDefault(account, new Found(Optional.empty(), Optional.empty()));
    }

    @Override
    public synchronized Optional<Plan> plan(
            AccountId account, Optional<UUID> version, List<DataSize> sizes) {
        Found before = find(account);
        if (!version.equals(before.version())) {
            return Optional.empty();
        }
        UUID next = UUID.randomUUID();
        found.put(account, new Found(Optional.of(next), before.copy()));
        List<BlobId> blobs = new ArrayList<>();
        for (DataSize _ : sizes) {
            BlobId blob = new BlobId(UUID.randomUUID());
            files.put(blob, new TreeMap<>());
            blobs.add(blob);
        }
        return Optional.of(new Plan(next, blobs));
    }

    @Override
    public synchronized void write(AccountId account, BlobId blob, long offset, Octets piece) {
        writes++;
        pieces(blob).put(offset, piece);
    }

    @Override
    public synchronized Optional<UUID> install(AccountId account, UUID version, IndexCopy copy) {
        if (!find(account).version().equals(Optional.of(version))) {
            return Optional.empty();
        }
        set(account, copy);
        return find(account).version();
    }

    @Override
    public void read(AccountId account, BlobId blob, DataSize size, Sink sink) throws IOException {
        List<Octets> pieces;
        synchronized (this) {
            pieces = List.copyOf(pieces(blob).values());
        }
        for (Octets piece : pieces) {
            sink.accept(piece);
        }
    }

    @Override
    public synchronized Octets readChunk(
            AccountId account, BlobId blob, DataSize size, long offset) {
        int skipped = (int) (offset % SearchLimits.COPY_PIECE);
        byte[] piece = pieces(blob).getOrDefault(offset - skipped, Octets.EMPTY).toArray();
        int end = Math.min(piece.length, skipped + SearchLimits.COPY_CHUNK);
        return Octets.wrap(Arrays.copyOfRange(piece, skipped, end));
    }

    private Map<Long, Octets> pieces(BlobId blob) {
        Map<Long, Octets> pieces = files.get(blob);
        if (pieces == null) {
            throw new MailException(MailError.NO_SUCH_MESSAGE, "gone");
        }
        return pieces;
    }

    @Override
    public synchronized void drop(AccountId account, Optional<UUID> version) {
        if (version.isEmpty() || version.equals(find(account).version())) {
            found.remove(account);
        }
    }
}
