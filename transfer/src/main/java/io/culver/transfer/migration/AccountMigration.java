package io.culver.transfer.migration;

import io.culver.file.FileOwner;
import io.culver.file.PrivateFiles;
import io.culver.model.AccountId;
import io.culver.model.MailboxName;
import io.culver.model.Octets;
import io.culver.model.SpecialUse;
import io.culver.transfer.InvalidInputException;
import io.culver.transfer.grpc.ServiceConnection;
import io.culver.transfer.mail.ImportReport;
import io.culver.transfer.mail.MailImport;
import io.culver.transfer.mail.SourceChanges;
import io.culver.transfer.mailfile.ContentDigest;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Imports the mail of one user of another server, or the changes since the last import. What has
 * been imported is recorded in files. So another import does not restore what the owner has since
 * deleted, moved or unsubscribed here.
 */
public final class AccountMigration {
    private final MailImport mail;
    private final SourceChanges changes;
    private final Path records;
    private final Options options;
    private final CountingListener listener;

    private long known;
    private long flagged;
    private long deleted;

    /**
     * @param records the directory for this account's {@link MigratedMessages}
     */
    public AccountMigration(
            ServiceConnection client,
            AccountId account,
            Path records,
            Options options,
            MigrationListener listener) {
        this.records = records;
        this.options = options;
        this.listener = new CountingListener(listener);
        var random = new SecureRandom();
        this.mail =
                new MailImport(
                        client, account, options.root(), random, _ -> {}, this.listener::leftOut);
        this.changes = new SourceChanges(client, account, options.root(), random);
    }

    /**
     * What to import, and to where.
     *
     * @param root the mailbox for the other server's INBOX. If it is INBOX, the other folders go
     *     beside it, otherwise below it
     * @param without folders to skip, by their names there
     * @param followsDeletions whether to delete imported messages that were deleted or moved there
     */
    public record Options(MailboxName root, Set<String> without, boolean followsDeletions) {
        public Options {
            without = Set.copyOf(without);
        }
    }

    /**
     * The result so far.
     *
     * @param known messages that the account had before, or that had been imported earlier
     * @param flagged messages whose flags were changed here, because they had changed there
     * @param deleted messages that were deleted here, because the folder there no longer has them
     * @param leftOut messages and folders that could not be imported
     */
    public record Report(
            long imported, long octets, long known, long flagged, long deleted, long leftOut) {
        static final Report NOTHING = new Report(0, 0, 0, 0, 0, 0);
    }

    public Report report() {
        ImportReport report = mail.report();
        return new Report(
                report.imported(),
                report.octets(),
                known + report.alreadyThere(),
                flagged,
                deleted,
                listener.count());
    }

    /**
     * Runs the import.
     *
     * @param firstPause the pause after the first lost connection; it doubles with each further
     *     loss without progress
     * @throws IOException if the login fails or the server stays unreachable; what has been
     *     imported by then stays
     */
    public void run(RemoteServer server, RemoteLogin login, Duration firstPause)
            throws IOException {
        FileOwner.write(records, () -> PrivateFiles.createDirectories(records));
        try (FileChannel lock =
                        FileOwner.read(records, () -> PrivateFiles.open(records.resolve("lock")));
                var remote = new RemoteMail(server, login, firstPause, listener)) {
            lock(lock);
            List<RemoteFolder> folders =
                    remote.requestWithRetries(
                            it -> new RemoteFolders(options.without(), listener).read(it));
            var uses = options.root().isInbox() ? mail.uses() : Map.<SpecialUse, MailboxName>of();
            for (RemoteFolder folder : new SpecialUseTargets(uses, listener).map(folders)) {
                migrate(remote, folder, records.resolve(fileName(login, folder)));
            }
        }
    }

    private static void lock(FileChannel channel) throws IOException {
        try {
            if (channel.tryLock() != null) {
                return;
            }
        } catch (OverlappingFileLockException _) {
            // Another thread of this process has it.
        }
        throw new InvalidInputException(
                "another import into this account is running: wait until it has ended");
    }

    private void migrate(RemoteMail remote, RemoteFolder folder, Path record) throws IOException {
        var migration = new FolderMigration(remote, folder, mail, changes, record, listener);
        try {
            migration.run(options.followsDeletions());
        } catch (ServerRefusedException e) {
            listener.leftOut(folder.name(), "the server refuses: " + e.getMessage());
        } finally {
            known += migration.known();
            flagged += migration.flagged();
            deleted += migration.deleted();
        }
    }

    /**
     * The name of a folder's record: a hash of user, folder and root. The user counts without a
     * domain or master user behind the name, because the login may differ between runs.
     */
    private String fileName(RemoteLogin login, RemoteFolder folder) {
        String user = login.user().toLowerCase(Locale.ROOT).replaceFirst("(?<=.)[*@].*", "");
        String name = String.join("\0", user, options.root().value(), folder.name());
        byte[] octets = name.getBytes(StandardCharsets.UTF_8);
        return ContentDigest.of(Octets.wrap(octets)) + ".brought";
    }
}
