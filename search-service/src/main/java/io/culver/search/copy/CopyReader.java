package io.culver.search.copy;

import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.IndexCopy;
import io.culver.model.IndexFile;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.search.index.IndexFields;
import io.culver.search.index.IndexSource;
import io.culver.search.limits.SearchLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.LongAdder;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.IndexOutput;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Downloads copies of indexes, a few files at a time. A copy that is damaged or in another format
 * is treated as missing.
 */
public final class CopyReader implements IndexSource, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(CopyReader.class);

    private final CopyStore store;
    private final ExecutorService threads =
            Executors.newFixedThreadPool(
                    SearchLimits.COPY_FILES_AT_ONCE,
                    Thread.ofPlatform().daemon().name("copy-read-", 0).factory());

    /** Versions that proved unusable: deleting them from the store may fail. */
    private final Set<UUID> unusable = ConcurrentHashMap.newKeySet();

    /** Accounts whose indexes are being rebuilt, and must not come from a copy. */
    private final Set<AccountId> suspended = ConcurrentHashMap.newKeySet();

    private final LongAdder fetched = new LongAdder();
    private final LongAdder octets = new LongAdder();
    private final LongAdder discarded = new LongAdder();

    public CopyReader(CopyStore store) {
        this.store = store;
    }

    /** The number of downloaded indexes. */
    public long fetched() {
        return fetched.sum();
    }

    /** The octets that were read from copies, by downloads and by searches. */
    public long octets() {
        return octets.sum();
    }

    /** Whether {@link #fetch} would download an index. */
    public boolean has(AccountId account) {
        return isUsable(findUnlessDamaged(account));
    }

    /** The files of an account's copy, which stay in the store. Absent if it has no usable one. */
    public Optional<Directory> open(AccountId account) {
        CopyStore.Found found = findUnlessDamaged(account);
        return found.copy()
                .filter(_ -> isUsable(found) && !suspended.contains(account))
                .map(copy -> new CopyDirectory(account, copy, store, octets::add));
    }

    /** The number of copies that proved unusable. */
    public long discarded() {
        return discarded.sum();
    }

    @Override
    public Optional<Fetched> fetch(AccountId account, Directory into, Room room)
            throws IOException {
        // An upload of another node may delete files during the first attempt.
        for (int attempt = 0; attempt < 2; attempt++) {
            CopyStore.Found found = findUnlessDamaged(account);
            if (!isUsable(found) || suspended.contains(account)) {
                return Optional.empty();
            }
            UUID version = found.version().orElseThrow();
            try {
                IndexCopy copy = found.copy().orElseThrow();
                room.make(new DataSize(copy.octets()));
                read(account, copy, into);
                fetched.increment();
                log.atInfo()
                        .addKeyValue("account", account)
                        .log("Search index downloaded from its copy");
                return Optional.of(() -> discard(account, version));
            } catch (MailException failure) {
                deleteAll(into);
                if (failure.error() == MailError.UNAVAILABLE) {
                    throw failure; // a rebuild would fail, too
                }
                if (store.find(account).version().equals(Optional.of(version))) {
                    log.atDebug()
                            .addKeyValue("account", account)
                            .setCause(failure)
                            .log("Search index copy could not be read; the index is rebuilt");
                    discard(account, version);
                }
            } catch (IOException | RuntimeException e) {
                deleteAll(into);
                throw e;
            }
        }
        return Optional.empty();
    }

    private CopyStore.Found findUnlessDamaged(AccountId account) {
        try {
            return store.find(account);
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            return new CopyStore.Found(Optional.empty(), Optional.empty());
        }
    }

    private boolean isUsable(CopyStore.Found found) {
        return found.copy().isPresent()
                && IndexFields.isReadable(found.copy().get().format())
                && found.copy().get().files().stream().allMatch(it -> LuceneFiles.isName(it.name()))
                && found.version().filter(it -> !unusable.contains(it)).isPresent();
    }

    /**
     * Downloads all files. The file that lists the others gets its name last, so that an incomplete
     * download is no index.
     */
    private void read(AccountId account, IndexCopy copy, Directory into) throws IOException {
        List<CompletableFuture<String>> reading = new ArrayList<>();
        for (IndexFile file : copy.files()) {
            boolean isLast = file.name().startsWith(LuceneFiles.SEGMENTS);
            String name = isLast ? LuceneFiles.PENDING + file.name() : file.name();
            reading.add(
                    CompletableFuture.supplyAsync(() -> read(account, file, name, into), threads));
        }
        List<String> names = await(reading);
        into.sync(names);
        for (String name : names) {
            if (name.startsWith(LuceneFiles.PENDING)) {
                into.rename(name, name.substring(LuceneFiles.PENDING.length()));
            }
        }
        into.syncMetaData();
    }

    private String read(AccountId account, IndexFile file, String name, Directory into) {
        try (IndexOutput out = into.createOutput(name, IOContext.READONCE)) {
            store.read(
                    account,
                    file.blob(),
                    file.size(),
                    piece -> {
                        out.writeBytes(piece.toArray(), piece.size());
                        octets.add(piece.size());
                    });
            return name;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits for all downloads, also after a failure. */
    private static List<String> await(List<CompletableFuture<String>> reading) throws IOException {
        var all = CompletableFuture.allOf(reading.toArray(CompletableFuture[]::new));
        try {
            all.join();
        } catch (CompletionException e) {
            switch (e.getCause()) {
                case UncheckedIOException failure -> throw failure.getCause();
                case RuntimeException failure -> throw failure;
                case null, default -> throw e;
            }
        }
        return reading.stream().map(CompletableFuture::join).toList();
    }

    private static void deleteAll(Directory directory) throws IOException {
        for (String name : directory.listAll()) {
            directory.deleteFile(name);
        }
    }

    /** Deletes an account's copy, and downloads none until {@link #resume}. */
    public void suspend(AccountId account) {
        suspended.add(account);
        store.drop(account, Optional.empty());
    }

    /** Allows downloads for the account again. */
    public void resume(AccountId account) {
        suspended.remove(account);
    }

    /** The account's copy. */
    public Optional<IndexCopy> find(AccountId account) {
        return store.find(account).copy();
    }

    private void discard(AccountId account, UUID version) {
        log.atWarn()
                .addKeyValue("account", account)
                .log("Search index copy is unusable; the index is rebuilt");
        discarded.increment();
        if (unusable.size() >= SearchLimits.KNOWN_COPIES) {
            unusable.clear(); // an unusable copy may then be downloaded again
        }
        unusable.add(version);
        Thread.startVirtualThread(() -> {
            try {
                store.drop(account, Optional.of(version));
            } catch (MailException e) {
                log.atDebug().setCause(e).log("Unusable search index copy could not be deleted");
            }
        });
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
