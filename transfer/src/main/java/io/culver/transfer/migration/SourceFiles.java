package io.culver.transfer.migration;

import io.culver.file.PrivateFiles;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import java.io.IOException;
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
        return Files.exists(file)
                ? Optional.of(
                        FollowSource.parse(Files.readString(file), file.toString(), _ -> true))
                : Optional.empty();
    }

    @Override
    public void put(AccountId account, FollowSource.Recorded source) throws IOException {
        Path directory = Migrations.directory(records, account);
        PrivateFiles.createDirectories(directory);
        PrivateFiles.write(directory.resolve(FILE), source.source().record(source.account()));
    }

    @Override
    public void delete(AccountId account) throws IOException {
        Migrations.deleteRecords(records, account);
    }

    /** The accounts that have a record, with their names at that time. */
    public Map<AccountId, LoginName> accounts() throws IOException {
        Map<AccountId, LoginName> all = new HashMap<>();
        try (Stream<Path> directories =
                Files.isDirectory(records) ? Files.list(records) : Stream.of()) {
            for (Path directory : directories.toList()) {
                read(directory)
                        .ifPresent(it ->
                                all.put(
                                        new AccountId(
                                                UUID.fromString(
                                                        String.valueOf(directory.getFileName()))),
                                        it.account().here()));
            }
        }
        return all;
    }
}
