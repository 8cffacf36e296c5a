package io.culver.transfer.migration;

import io.culver.model.MailboxName;
import io.culver.model.sieve.ScriptLanguage;
import io.culver.transfer.InvalidInputException;
import io.culver.transfer.grpc.ServiceConnection;
import java.nio.file.Path;
import java.util.List;

/**
 * An import from another server, of either kind. The constructor checks the options.
 *
 * @param root as in {@link AccountMigration.Options}
 */
public record ServerImport(
        FollowSource source, MailboxName root, boolean keepsUids, boolean followsDeletions) {
    public ServerImport {
        var _ = source.imapServer();
        if (!keepsUids && !(source.pop3().isEmpty() && source.scripts().isEmpty())) {
            throw new InvalidInputException("--pop3-from and --sieve-from need --keep-uids");
        }
        if (keepsUids && !root.isInbox()) {
            throw new InvalidInputException(
                    "--keep-uids copies whole accounts: leave out --mailbox");
        }
        var _ = source.hosts();
    }

    /**
     * What an import works with.
     *
     * @param records the directory for the records of what has been imported
     */
    public record Means(
            ServiceConnection client,
            Path records,
            SourceRecords sources,
            ScriptLanguage language) {}

    /** Returns whether all mail has been imported. */
    public boolean run(
            Means means,
            List<Migrations.Account> accounts,
            int atOnce,
            Migrations.Listener listener) {
        if (keepsUids) {
            return new FollowedMigrations(
                            means.client(), means.sources(), means.language(), listener)
                    .follow(source, accounts, atOnce);
        }
        var options = new AccountMigration.Options(root, source.without(), followsDeletions);
        return new Migrations(
                        means.client(), means.records(), source.imapServer(), options, listener)
                .run(accounts, atOnce);
    }
}
