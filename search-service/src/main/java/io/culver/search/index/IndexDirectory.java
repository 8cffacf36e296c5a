package io.culver.search.index;

import io.culver.file.PrivateFiles;
import io.culver.model.AccountId;
import io.culver.model.Optionals;
import java.io.Closeable;
import java.io.EOFException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.lucene.index.CorruptIndexException;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexFormatTooNewException;
import org.apache.lucene.index.IndexFormatTooOldException;
import org.apache.lucene.index.IndexNotFoundException;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.SegmentInfos;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.FSDirectory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory of one account's index. Its content must not be used before {@link #verify}, which
 * deletes an index that is damaged, or of another format, account or key. Such an index is rebuilt
 * from the log.
 */
final class IndexDirectory implements Closeable {
    private static final Logger log = LoggerFactory.getLogger(IndexDirectory.class);

    private final AccountId account;
    private final Path path;
    private final FSDirectory disk;
    private final IndexKeys keys;

    /** Null until the key has been requested, which deleting does not need. */
    private @Nullable Directory files;

    private volatile boolean writesPlain;

    /** Whether the files have a key that the account no longer has. */
    private boolean hasFormerKey;

    private IndexDirectory(AccountId account, Path path, IndexKeys keys) throws IOException {
        this.account = account;
        this.path = path;
        this.disk = FSDirectory.open(path);
        this.keys = keys;
    }

    static IndexDirectory of(Path root, AccountId account, IndexKeys keys) throws IOException {
        Path path = PrivateFiles.createDirectories(root.resolve(account.toString()));
        return new IndexDirectory(account, path, keys);
    }

    /** The accounts that have an index below {@code root}. Ignores directories with other names. */
    static Set<AccountId> accounts(Path root) throws IOException {
        Set<AccountId> accounts = new HashSet<>();
        if (Files.isDirectory(root)) {
            try (DirectoryStream<Path> paths = Files.newDirectoryStream(root, Files::isDirectory)) {
                paths.forEach(path -> account(path).ifPresent(accounts::add));
            } catch (DirectoryIteratorException e) {
                throw e.getCause();
            }
        }
        return accounts;
    }

    /** Whether the account's directory has files. Does not create it. */
    static boolean hasFiles(Path root, AccountId account) {
        String[] names = root.resolve(account.toString()).toFile().list();
        return names != null && names.length > 0;
    }

    private static Optional<AccountId> account(Path path) {
        String name = path.getFileName().toString();
        return Optionals.ifValid(() -> new AccountId(UUID.fromString(name)))
                .filter(account -> account.toString().equals(name));
    }

    /**
     * The files as Lucene sees them.
     *
     * @throws io.culver.model.MailException UNAVAILABLE if their key is missing
     */
    Directory files() throws IOException {
        if (files == null) {
            Optional<Long> used = FileHeader.keyOfFiles(path);
            Optional<IndexKey> key = keys.find(account, used, isEmpty());
            hasFormerKey = used.isPresent() && !used.equals(key.map(IndexKey::id));
            writesPlain = key.isEmpty();
            Directory stored = key.isEmpty() ? disk : keys.above(disk, key.get());
            files = new FlushCachingDirectory(new LazySyncDirectory(stored));
        }
        return files;
    }

    boolean isEmpty() throws IOException {
        return disk.listAll().length == 0;
    }

    boolean writesPlain() {
        return writesPlain;
    }

    /** Encrypts the plain files of an index that is not open. */
    void encrypt(IndexKey key) throws IOException {
        keys.above(disk, key).encryptPlainFiles();
    }

    /**
     * Checks the index, and deletes it if it is damaged or foreign.
     *
     * @return the stamp of the last commit; an empty one if there is no index now
     * @throws IOException if the disk fails, which is no reason to delete anything
     */
    CommitStamp verify() throws IOException {
        CommitStamp empty = CommitStamp.empty(account);
        Directory opened = files(); // first, as no failure to get the key is damage
        try {
            if (isEmpty()) {
                return empty;
            }
            Optional<CommitStamp> stamp = hasFormerKey ? Optional.empty() : readStamp(opened);
            if (stamp.isPresent()) {
                return stamp.get();
            }
            log.atWarn()
                    .addKeyValue("account", account)
                    .log("Search index belongs to another account, key or format; it is rebuilt");
        } catch (IndexNotFoundException _) {
            // Created and never committed.
        } catch (IOException | IllegalArgumentException | IllegalStateException e) {
            if (!isDamage(e)) {
                throw e;
            }
            log.atWarn()
                    .addKeyValue("account", account)
                    .setCause(e)
                    .log("Search index is damaged; it is rebuilt");
        }
        deleteFiles();
        hasFormerKey = false;
        return empty;
    }

    /** Verifies the checksums of all files: about 10 ms for an average account. */
    private Optional<CommitStamp> readStamp(Directory opened) throws IOException {
        try (DirectoryReader reader = DirectoryReader.open(opened)) {
            for (LeafReaderContext leaf : reader.leaves()) {
                leaf.reader().checkIntegrity();
            }
            return CommitStamp.read(reader.getIndexCommit().getUserData(), account);
        }
    }

    /**
     * The stamp of the last commit, without verifying the files; an empty one if it is unreadable.
     */
    CommitStamp lastCommit() throws IOException {
        CommitStamp empty = CommitStamp.empty(account);
        Directory opened = files();
        try {
            Map<String, String> userData = SegmentInfos.readLatestCommit(opened).getUserData();
            return CommitStamp.read(userData, account).orElse(empty);
        } catch (IOException | IllegalArgumentException | IllegalStateException e) {
            if (!isDamage(e)) {
                throw e;
            }
            return empty;
        }
    }

    /** Whether the last commit has outdated messages, without verifying the files. */
    boolean isOutdated() throws IOException {
        try (DirectoryReader reader = DirectoryReader.open(files())) {
            return OutdatedMail.mayBeIn(
                    reader, CommitStamp.isWhole(reader.getIndexCommit().getUserData()));
        }
    }

    /** Records the time of the last use, as the directory's modification time. */
    void noteUse(Instant lastUsed) throws IOException {
        Files.setLastModifiedTime(path, FileTime.from(lastUsed));
    }

    /** The time of the last use or change. */
    Instant lastUsed() throws IOException {
        return Files.getLastModifiedTime(path).toInstant();
    }

    /** Whether this exception means that the files are not a readable index. */
    static boolean isDamage(Exception failure) {
        return switch (failure) {
            case CorruptIndexException _,
                    IndexFormatTooOldException _,
                    IndexFormatTooNewException _,
                    EOFException _,
                    NoSuchFileException _,
                    FileNotFoundException _ ->
                    true;
            // Lucene throws these for unknown codecs and inconsistent segments.
            case IllegalArgumentException _, IllegalStateException _ -> true;
            default -> false;
        };
    }

    /** Deletes the index and its directory. */
    void delete() throws IOException {
        deleteFiles();
        Files.deleteIfExists(path);
    }

    private void deleteFiles() throws IOException {
        for (String file : disk.listAll()) {
            disk.deleteFile(file);
        }
    }

    @Override
    public void close() throws IOException {
        disk.close();
    }
}
