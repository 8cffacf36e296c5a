package io.culver.search.index;

import io.culver.file.PrivateFiles;
import io.culver.model.AccountId;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory of one account's index. Its content must not be used before {@link #verify}, which
 * deletes an index that is damaged, of another format or of another account. Such an index is
 * rebuilt from the log.
 */
final class IndexDirectory implements Closeable {
    private static final Logger log = LoggerFactory.getLogger(IndexDirectory.class);

    private final AccountId account;
    private final Path path;
    private final Directory files;

    private IndexDirectory(AccountId account, Path path, Directory files) {
        this.account = account;
        this.path = path;
        this.files = files;
    }

    static IndexDirectory of(Path root, AccountId account) throws IOException {
        Path path = PrivateFiles.createDirectories(root.resolve(account.toString()));
        var disk = new LazySyncDirectory(FSDirectory.open(path));
        return new IndexDirectory(account, path, new FlushCachingDirectory(disk));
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
        try {
            var account = new AccountId(UUID.fromString(name));
            return account.toString().equals(name) ? Optional.of(account) : Optional.empty();
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    Directory files() {
        return files;
    }

    /**
     * Checks the index, and deletes it if it is damaged or foreign.
     *
     * @return the stamp of the last commit; an empty one if there is no index now
     * @throws IOException if the disk fails, which is no reason to delete anything
     */
    CommitStamp verify() throws IOException {
        CommitStamp empty = CommitStamp.empty(account);
        try {
            if (files.listAll().length == 0) {
                return empty;
            }
            Optional<CommitStamp> stamp = readStamp();
            if (stamp.isPresent()) {
                return stamp.get();
            }
            log.atWarn()
                    .addKeyValue("account", account)
                    .log("Search index belongs to another account or format; it is rebuilt");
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
        return empty;
    }

    /** Verifies the checksums of all files: about 10 ms for an average account. */
    private Optional<CommitStamp> readStamp() throws IOException {
        try (DirectoryReader reader = DirectoryReader.open(files)) {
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
        try {
            Map<String, String> userData = SegmentInfos.readLatestCommit(files).getUserData();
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
        try (DirectoryReader reader = DirectoryReader.open(files)) {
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
        for (String file : files.listAll()) {
            files.deleteFile(file);
        }
    }

    @Override
    public void close() throws IOException {
        files.close();
    }
}
