package io.culver.search.copy;

import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.IndexCopy;
import io.culver.model.IndexFile;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.search.index.IndexSnapshot;
import io.culver.search.limits.SearchLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.IndexInput;
import org.apache.lucene.store.RateLimiter;

/** Uploads the files that an account's copy lacks, then replaces the copy. */
final class CopyWriter {
    private final CopyStore store;
    private final RateLimiter rate;

    CopyWriter(CopyStore store, RateLimiter rate) {
        this.store = store;
        this.rate = rate;
    }

    /** The result of an upload. */
    enum Outcome {
        /** The copy equals the snapshot. */
        RENEWED,
        /** The copy is newer than the snapshot, or purged further: another node uploaded it. */
        AHEAD,
        /** Another upload replaced the copy meanwhile. */
        LOST
    }

    Outcome write(AccountId account, IndexSnapshot snapshot) throws IOException {
        CopyStore.Found found = store.find(account);
        ModSeq purged = found.copy().map(IndexCopy::purged).orElse(ModSeq.ZERO);
        if (purged.isAfter(snapshot.purged())
                || found.copy()
                        .filter(it -> it.indexedSeq().isAfter(snapshot.indexedSeq()))
                        .isPresent()) {
            return Outcome.AHEAD;
        }
        Map<FileId, IndexFile> stored = new HashMap<>();
        found.copy().ifPresent(copy -> copy.files().forEach(it -> stored.put(FileId.of(it), it)));
        List<IndexFile> files = new ArrayList<>();
        List<FileId> missing = new ArrayList<>();
        for (String name : snapshot.files()) {
            FileId file = FileId.of(snapshot.directory(), name);
            IndexFile kept = stored.get(file);
            if (kept == null) {
                missing.add(file);
            } else {
                files.add(kept);
            }
        }
        if (missing.isEmpty()
                && files.size() == stored.size()
                && purged.equals(snapshot.purged())) {
            return Outcome.RENEWED;
        }
        return write(account, snapshot, found.version(), files, missing);
    }

    private Outcome write(
            AccountId account,
            IndexSnapshot snapshot,
            Optional<UUID> version,
            List<IndexFile> files,
            List<FileId> missing)
            throws IOException {
        Optional<CopyStore.Plan> plan =
                store.plan(account, version, missing.stream().map(FileId::size).toList());
        if (plan.isEmpty()) {
            return Outcome.LOST;
        }
        for (int i = 0; i < missing.size(); i++) {
            IndexFile file = missing.get(i).at(plan.get().blobs().get(i));
            write(account, snapshot.directory(), file);
            files.add(file);
        }
        var copy =
                new IndexCopy(snapshot.format(), snapshot.indexedSeq(), files, snapshot.purged());
        boolean isInstalled = store.install(account, plan.get().version(), copy).isPresent();
        return isInstalled ? Outcome.RENEWED : Outcome.LOST;
    }

    private void write(AccountId account, Directory directory, IndexFile file) throws IOException {
        try (IndexInput in = directory.openInput(file.name(), IOContext.READONCE)) {
            for (long at = 0; at < in.length(); at += SearchLimits.COPY_PIECE) {
                byte[] piece = new byte[(int) Math.min(in.length() - at, SearchLimits.COPY_PIECE)];
                in.readBytes(piece, 0, piece.length);
                rate.pause(piece.length);
                store.write(account, file.blob(), at, Octets.wrap(piece));
            }
        }
    }

    /** Identifies a file. */
    private record FileId(String name, DataSize size, Octets identity) {
        static FileId of(IndexFile file) {
            return new FileId(file.name(), file.size(), file.identity());
        }

        static FileId of(Directory directory, String name) throws IOException {
            return new FileId(
                    name,
                    new DataSize(directory.fileLength(name)),
                    LuceneFiles.identity(directory, name));
        }

        IndexFile at(BlobId blob) {
            return new IndexFile(name, size, identity, blob);
        }
    }
}
