package io.culver.transfer.migration;

import io.culver.file.FileOwner;
import io.culver.file.Presence;
import io.culver.file.PrivateFiles;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A file for each account, which only its owner can read.
 *
 * @param records as for {@link Migrations}
 */
public record SourceFiles(Path records) implements SourceRecords {
    private static final String FILE = "source.properties";

    /** In the data directory of a service. */
    public static SourceFiles in(Path data) {
        return new SourceFiles(data.resolve("migration"));
    }

    @Override
    public Optional<FollowSource.Recorded> find(AccountId account) throws IOException {
        return read(Migrations.directory(records, account));
    }

    private static Optional<FollowSource.Recorded> read(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        try {
            if (!Presence.exists(file)) {
                return Optional.empty();
            }
            String text = FileOwner.read(file, () -> Files.readString(file));
            return Optional.of(FollowSource.parse(text, file.toString(), _ -> true));
        } catch (AccessDeniedException _) {
            throw unreadable(file);
        }
    }

    /** Earlier versions left such files when root ran an import. */
    private static MailException unreadable(Path path) {
        return new MailException(
                MailError.CANNOT,
                "no permission for "
                        + path
                        + ": give the directory migration to the user of the service, with chown -R");
    }

    @Override
    public void put(AccountId account, FollowSource.Recorded source) throws IOException {
        Path directory = Migrations.directory(records, account);
        String text = source.source().record(source.account());
        FileOwner.write(
                directory,
                () ->
                        PrivateFiles.write(
                                PrivateFiles.createDirectories(directory).resolve(FILE), text));
    }

    @Override
    public boolean encrypts() {
        return false;
    }

    @Override
    public void delete(AccountId account) throws IOException {
        try {
            Migrations.deleteRecords(records, account);
        } catch (AccessDeniedException _) {
            throw unreadable(records);
        }
    }

    /** The accounts that have a record, with their names at that time. */
    public Map<AccountId, LoginName> accounts() throws IOException {
        Map<AccountId, LoginName> all = new HashMap<>();
        try (Stream<Path> directories =
                Presence.isDirectory(records) ? Files.list(records) : Stream.of()) {
            for (Path directory : directories.toList()) {
                read(directory)
                        .ifPresent(it ->
                                all.put(
                                        new AccountId(
                                                UUID.fromString(
                                                        String.valueOf(directory.getFileName()))),
                                        it.account().here()));
            }
        } catch (AccessDeniedException _) {
            throw unreadable(records);
        }
        return all;
    }
}
