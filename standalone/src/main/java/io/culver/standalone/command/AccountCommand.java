package io.culver.standalone.command;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.administration.ListedAccount;
import io.culver.transfer.migration.Migrations;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code culver account}: one method for each subcommand that is not an operation. */
@Command(
        name = "account",
        description = "Adds, changes, lists, verifies, deletes and restores accounts.",
        addMethodSubcommands = false) // CommandTree adds them
public final class AccountCommand {
    @Mixin private RunningService service = new RunningService();

    @Spec private CommandSpec spec = CommandSpec.create();

    /** Connects to the running service, for the subcommands with a class of their own. */
    AdministrationClient connect() {
        return service.connect();
    }

    @Command(
            name = "add",
            description = {
                "Adds an account, or with --from all accounts of a file.",
                "The file is CSV with a header, or has a JSON object in each line. Its columns are"
                        + " account, password or hash, aliases, domain, and the limits storage,"
                        + " messages and mailboxes. Hashes can be those of Dovecot, LDAP and"
                        + " Unix.",
                "An interrupted command can be run again: existing accounts stay as they are. The"
                        + " exit code is 0 if all accounts are there."
            })
    int add(@Mixin AccountsArgument accounts, @Mixin PasswordOption password) throws IOException {
        Optional<Path> file = accounts.file(password.isGiven());
        try (AdministrationClient client = service.connect()) {
            if (file.isPresent()) {
                return AccountFileImport.add(
                        client, file.get(), accounts.domain(), spec.commandLine());
            }
            client.addAccount(accounts.login(), password.get());
        }
        return done("account " + accounts + " added");
    }

    @Command(
            name = "password",
            description = {
                "Changes an account's password, or with --from those of all accounts of a file.",
                "The file is as for add. Only its names, passwords and hashes are used."
            })
    int password(
            @Mixin AccountsArgument accounts,
            @Option(
                            names = "--none",
                            description =
                                    "Removes the password. The user can log in by LDAP or by an"
                                            + " access token.")
                    boolean isNone,
            @Mixin PasswordOption password)
            throws IOException {
        Optional<Path> file = accounts.file(isNone || password.isGiven());
        try (AdministrationClient client = service.connect()) {
            if (file.isPresent()) {
                return AccountFileImport.setPasswords(
                        client, file.get(), accounts.domain(), spec.commandLine());
            }
            if (isNone) {
                client.removePassword(accounts.login());
            } else {
                client.setPassword(accounts.login(), password.get());
            }
        }
        return done("password of " + accounts + " changed");
    }

    @Command(
            name = "quota",
            description = {
                "Sets limits of an account, and shows its usage and limits.",
                "Limits that are not given stay as they are."
            })
    int quota(@Mixin AccountArgument account, @Mixin QuotaOptions limits, @Mixin QuotaLines lines) {
        try (AdministrationClient client = service.connect()) {
            if (!limits.settings().isEmpty()) {
                client.setQuota(account.login(), limits.settings());
            }
            lines.print(client.quota(account.login()), out());
        }
        out().flush();
        return 0;
    }

    @Command(name = "show", description = "Shows an account with its aliases and its usage.")
    int show(
            @Mixin AccountArgument account,
            @Option(names = "--json", description = "Prints a JSON object.") boolean isJson,
            @Mixin QuotaLines lines) {
        try (AdministrationClient client = service.connect()) {
            ListedAccount found = client.show(account.login());
            if (isJson) {
                new JsonOutput(out()).print(AccountListing.fields(found));
            } else {
                out().println("account: " + found.login());
                out().println("id: " + found.id());
                out().println("state: " + AccountListing.state(found));
                out().println("last login: " + AccountListing.lastLogin(found));
                out().println("aliases: " + String.join(" ", found.aliases()));
                found.quota().ifPresent(quota -> lines.print(quota, out()));
            }
        }
        out().flush();
        return 0;
    }

    @Command(
            name = "resync",
            description = {
                "Makes mail programs load all mail of accounts anew, after a backup was restored.",
                "Gives every mailbox a new UIDVALIDITY. Messages keep their flags and dates."
            })
    int resync(@ArgGroup(multiplicity = "1") AccountSelection accounts) {
        try (AdministrationClient client = service.connect()) {
            for (String name : accounts.names(client)) {
                client.renewUidValidity(new LoginName(name));
                out().println("mail programs load " + name + " anew");
            }
        }
        out().flush();
        return 0;
    }

    @Command(
            name = "verify",
            description = {
                "Checks the stored data of accounts against their logs.",
                "Repairs nothing. Prints a line for each difference; the exit code is 1 if there"
                        + " are any."
            })
    int verify(@Mixin AccountVerification verification) {
        try (AdministrationClient client = service.connect()) {
            return verification.run(client, out(), spec.commandLine().getErr());
        }
    }

    @Command(
            name = "delete",
            description = {
                "Deletes an account. Nobody can log in to it any more.",
                "Until the retention period is over, undelete restores it."
            })
    int delete(
            @Mixin AccountArgument account,
            @Option(
                            names = "--now",
                            description =
                                    "Deletes its mail at once and for good, and tells what is left.")
                    boolean isNow)
            throws IOException {
        try (AdministrationClient client = service.connect()) {
            AccountId id = client.findAccount(account.login());
            if (isNow) {
                client.deleteAccountNow(account.login());
            } else {
                client.deleteAccount(account.login());
            }
            Migrations.deleteRecords(service.migrationRecords(), id);
        }
        if (isNow) {
            out().println("mail, passwords and login history of " + account + " deleted for good");
            out().println("left for up to eight hours: names of mailboxes, flags, search index");
            return done("left to you: backups, log files, and copies that were exported");
        }
        return done("account " + account + " deleted");
    }

    private int done(String text) {
        out().println(text);
        out().flush();
        return 0;
    }

    private PrintWriter out() {
        return spec.commandLine().getOut();
    }
}
