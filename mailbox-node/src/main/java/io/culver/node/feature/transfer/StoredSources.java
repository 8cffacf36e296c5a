package io.culver.node.feature.transfer;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.peer.StoredSecrets;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.node.feature.transfer.follow.SourcePasswords;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.OutsideAddresses;
import io.culver.node.frame.api.PresentNames;
import io.culver.node.frame.api.SlicedTable;
import io.culver.node.frame.api.Table;
import io.culver.node.frame.api.TextForms;
import io.culver.transfer.migration.FollowSource;
import io.culver.transfer.migration.SourceFiles;
import io.culver.transfer.migration.SourceRecords;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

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

    private final SlicedTable<Row> rows;
    private final SourceFiles files;
    private final SourcePasswords passwords;
    private final Outside outside;
    private final AccountDirectory directory;

    /** The sources as the operator writes them. */
    StoredSources(
            Registry registry,
            StoredSecrets secrets,
            AccountDirectory directory,
            Path data,
            OutsideAddresses addresses) {
        this(
                new SlicedTable<>(
                        TransferSections.SOURCES,
                        TransferSections.EARLIER_SOURCES,
                        it -> new Table<>(registry, it, Row.class, secrets, _ -> true)),
                SourceFiles.in(data),
                new SourcePasswords(secrets),
                directory,
                new Outside(addresses, true));
    }

    private StoredSources(
            SlicedTable<Row> rows,
            SourceFiles files,
            SourcePasswords passwords,
            AccountDirectory directory,
            Outside outside) {
        this.passwords = passwords;
        this.rows = rows;
        this.files = files;
        this.directory = directory;
        this.outside = outside;
    }

    /**
     * The same sources. Those that it writes may have only the addresses that this caller may
     * reach.
     */
    StoredSources as(Caller caller) {
        return new StoredSources(
                rows,
                files,
                passwords,
                directory,
                new Outside(outside.addresses(), caller.isOperator()));
    }

    /** A file is newer: it is deleted when a row is written. */
    @Override
    public Optional<FollowSource.Recorded> find(AccountId account) throws IOException {
        Optional<FollowSource.Recorded> local =
                files.find(account)
                        .map(it -> it.withPassword(kept -> passwords.open(account, kept)));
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
        rows.put(account.toString(), row);
        files.delete(account);
    }

    @Override
    public boolean encrypts() {
        return !passwords.secrets().keys().isEmpty();
    }

    @Override
    public void delete(AccountId account) throws IOException {
        rows.delete(account.toString());
        files.delete(account);
    }

    /** The accounts that have a record, by their present names. */
    public List<LoginName> accounts() throws IOException {
        Map<AccountId, LoginName> recorded = new HashMap<>(files.accounts());
        rows.stream()
                .forEach(it ->
                        recorded.put(
                                new AccountId(UUID.fromString(it.getKey())),
                                it.getValue().account()));
        return PresentNames.of(recorded, directory).values().stream()
                .sorted(Comparator.comparing(LoginName::value))
                .toList();
    }

    /** Those of these accounts that have a record. */
    List<LoginName> among(List<LoginName> names) throws IOException {
        Set<AccountId> local = files.accounts().keySet();
        return names.stream()
                .filter(name ->
                        directory
                                .find(name)
                                .map(DirectoryEntry::account)
                                .filter(it -> local.contains(it) || rows.has(it.toString()))
                                .isPresent())
                .toList();
    }

    /** The accounts whose record is a row. */
    List<AccountId> inRegistry() {
        return rows.stream().map(it -> new AccountId(UUID.fromString(it.getKey()))).toList();
    }
}
