package io.culver.operations.transfer;

import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.operations.api.Services;
import io.culver.operations.api.Surroundings;
import io.culver.operations.api.Table;
import io.culver.operations.api.TextForms;
import io.culver.transfer.migration.FollowSource;
import io.culver.transfer.migration.SourceFiles;
import io.culver.transfer.migration.SourceRecords;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The sources of accounts that follow another server. Operations keep them in the registry, so that
 * any node can open the account. Those of the command {@code import} are in the data directory.
 */
public final class StoredSources implements SourceRecords {
    /**
     * The source of one account.
     *
     * @param text with the password
     * @param isOfOperator whether its servers may have any address
     */
    public record Row(LoginName account, Secret text, boolean isOfOperator) {}

    private final Table<Row> rows;
    private final SourceFiles files;
    private final Outside outside;

    public StoredSources(Services on) {
        rows = new Table<>(on.get(Registry.class), "import-source", Row.class);
        files = SourceFiles.in(on.get(Surroundings.class).data());
        outside = Outside.of(on);
    }

    /** A file is newer: it is deleted when a row is written. */
    @Override
    public Optional<FollowSource.Recorded> find(AccountId account) throws IOException {
        Optional<FollowSource.Recorded> local = files.find(account);
        Optional<Row> row = local.isPresent() ? Optional.empty() : rows.find(account.toString());
        return row.isEmpty()
                ? local
                : Optional.of(
                        FollowSource.parse(
                                TextForms.format(row.get().text()),
                                "the record of its source",
                                new Outside(outside.addresses(), row.get().isOfOperator())));
    }

    @Override
    public void put(AccountId account, FollowSource.Recorded source) throws IOException {
        var row =
                new Row(
                        source.account().here(),
                        Secret.of(source.source().record(source.account())),
                        outside.isOperator());
        var _ = rows.update(account.toString(), _ -> Optional.of(row));
        files.delete(account);
    }

    @Override
    public void delete(AccountId account) throws IOException {
        rows.delete(account.toString());
        files.delete(account);
    }

    @Override
    public List<LoginName> accounts() throws IOException {
        return Stream.concat(
                        files.accounts().stream(),
                        rows.all().stream().map(it -> it.getValue().account()))
                .distinct()
                .sorted(Comparator.comparing(LoginName::value))
                .toList();
    }
}
