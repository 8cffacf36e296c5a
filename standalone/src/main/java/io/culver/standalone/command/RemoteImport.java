package io.culver.standalone.command;

import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.Secret;
import io.culver.node.admin.sieve.ShowSieveLimits;
import io.culver.node.feature.transfer.ImportMail;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.sieve.SieveLanguage;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.ConfigurationException;
import io.culver.transfer.migration.AccountList;
import io.culver.transfer.migration.FollowSource;
import io.culver.transfer.migration.Migrations;
import io.culver.transfer.migration.RemoteLogin;
import io.culver.transfer.migration.RemoteServer;
import io.culver.transfer.migration.SealedSourceFiles;
import io.culver.transfer.migration.ServerImport;
import io.culver.transfer.migration.SourceFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import me.tongfei.progressbar.ProgressBar;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code culver import} for mail of another IMAP server. */
final class RemoteImport {
    private static final String PASSWORD_VARIABLE = "CULVER_IMPORT_PASSWORD";

    // Picocli passes null for an option that is not given.
    @Option(
            names = "--from",
            paramLabel = "SERVER",
            description =
                    "The IMAP server to import from: imaps://host[:port], or imap://host[:port] for"
                            + " STARTTLS. Nothing is changed there.")
    private @Nullable String from;

    @Option(names = "--user", paramLabel = "NAME", description = "The user on that server.")
    private @Nullable String user;

    @Mixin private PasswordOption password = new PasswordOption();

    @Option(
            names = "--accounts",
            paramLabel = "FILE",
            converter = StandardStreams.Input.class,
            description =
                    "Imports many users. Each line of this CSV file has a user of that server,"
                            + " their password, and the account here. An empty password stands"
                            + " for the one given by the other options.")
    private @Nullable Path accounts;

    @Option(
            names = "--master",
            paramLabel = "NAME",
            description =
                    "Logs in as this master user (Dovecot) or admin (Cyrus) for the users. Give"
                            + " the password of the master user.")
    private @Nullable String master;

    @Option(
            names = "--at-once",
            paramLabel = "N",
            defaultValue = "4",
            description =
                    "How many accounts are imported at the same time (default: ${DEFAULT-VALUE}).")
    private int atOnce = 4;

    @Option(
            names = "--without",
            paramLabel = "FOLDER",
            description = "A folder to skip, by its name there. Can be given several times.")
    private Set<String> without = Set.of();

    @Option(
            names = "--follow-deletions",
            description =
                    "Deletes messages here that were deleted or moved there since an earlier"
                            + " import. Use it for as long as users still work there.")
    private boolean followsDeletions;

    @Option(
            names = "--keep-uids",
            description =
                    "Makes new accounts equal to those there, with all their numbers, so that mail clients load nothing anew. Nobody can use them until 'account open'.")
    private boolean keepsUids;

    @Option(
            names = "--pop3-from",
            paramLabel = "SERVER",
            description =
                    "With --keep-uids: keeps the UIDLs of pop3s://host[:port], or pop3://host[:port] for STLS.")
    private String pop3 = "";

    @Option(
            names = "--sieve-from",
            paramLabel = "PLACE",
            description =
                    "With --keep-uids: copies Sieve scripts from sieve://host[:port], or from Dovecot's home directories, such as /var/vmail/%%d/%%n.")
    private String scripts = "";

    @Option(
            names = "--authority",
            paramLabel = "FILE",
            converter = StandardStreams.Input.class,
            description =
                    "Certificates to trust, in PEM: the server's own, or those that signed it.")
    private @Nullable Path authority;

    @Option(
            names = "--insecure-any-certificate",
            description =
                    "Accepts any certificate. An attacker on the network can read the passwords.")
    private boolean isAnyCertificate;

    @Option(
            names = "--insecure-plaintext",
            description =
                    "Uses no TLS with imap://. Passwords and mail can be read on the network.")
    private boolean isPlaintext;

    boolean isGiven() {
        return from != null;
    }

    /** Returns the exit code: 0 if everything has been imported. */
    int run(RunningService service, String account, MailboxName mailbox, CommandLine command)
            throws IOException {
        if (atOnce < 1) {
            throw new ConfigurationException("--at-once is " + atOnce + ": give 1 or more");
        }
        var source =
                new FollowSource(
                        String.valueOf(from),
                        pop3,
                        scripts,
                        isPlaintext,
                        trust(),
                        without,
                        _ -> true);
        var work = new ServerImport(source, mailbox, keepsUids, followsDeletions);
        List<Migrations.Account> wanted = accounts(account);
        try (AdministrationClient client = service.connect();
                ProgressBar bar = MigrationOutput.bar("import")) {
            Path records = service.migrationRecords();
            var sources = new SealedSourceFiles(new SourceFiles(records), client.channel());
            var means = new ServerImport.Means(client, records, sources, language(client));
            return work.run(means, wanted, atOnce, new MigrationOutput(command, bar))
                    ? 0
                    : CommandLine.ExitCode.SOFTWARE;
        }
    }

    /** The same import for the service to run. */
    ImportMail task(String account, MailboxName mailbox) throws IOException {
        if (accounts != null) {
            throw new ConfigurationException("--background imports one account: give --user");
        }
        Migrations.Account one = accounts(account).getFirst();
        return new ImportMail(
                one.here(),
                Optional.of(mailbox),
                Optional.empty(),
                Optional.empty(),
                Optional.ofNullable(from),
                Optional.of(one.there().user()),
                Optional.of(one.there().password()),
                one.there().master(),
                without.stream().sorted().toList(),
                followsDeletions,
                keepsUids,
                Optional.of(pop3).filter(it -> !it.isEmpty()),
                Optional.of(scripts).filter(it -> !it.isEmpty()),
                authority == null
                        ? Optional.empty()
                        : Optional.of(Files.readString(authority, StandardCharsets.ISO_8859_1)),
                isAnyCertificate,
                isPlaintext);
    }

    private RemoteServer.Trust trust() {
        if (isAnyCertificate) {
            return new RemoteServer.Trust.AnyCertificate();
        }
        return authority == null
                ? new RemoteServer.Trust.JavaAuthorities()
                : new RemoteServer.Trust.Certificates(authority);
    }

    private List<Migrations.Account> accounts(String account) throws IOException {
        if (accounts == null) {
            if (user == null) {
                throw new ConfigurationException(
                        "no user to import: give --user, or --accounts for many");
            }
            var here = new LoginName(account.isEmpty() ? user : account);
            return List.of(account(user, password.getExisting(PASSWORD_VARIABLE), here));
        }
        if (user != null || !account.isEmpty()) {
            throw new ConfigurationException(
                    "--accounts names all users: leave out --user and --account");
        }
        List<AccountList.Line> lines = AccountList.read(accounts);
        boolean isNeeded = lines.stream().anyMatch(it -> it.password().isEmpty());
        Secret common = isNeeded ? password.getExisting(PASSWORD_VARIABLE) : Secret.of("");
        return lines.stream()
                .map(it -> account(it.user(), it.password().orElse(common), it.account()))
                .toList();
    }

    private Migrations.Account account(String there, Secret secret, LoginName here) {
        return new Migrations.Account(
                new RemoteLogin(there, Optional.ofNullable(master), secret), here);
    }

    /** With the limits of the service. */
    private static SieveLanguage language(AdministrationClient client) {
        var limits = new OperationsClient(client.channel()).run(new ShowSieveLimits());
        return new SieveLanguage(limits, true); // it gives no warnings
    }
}
