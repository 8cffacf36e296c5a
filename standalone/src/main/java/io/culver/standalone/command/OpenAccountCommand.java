package io.culver.standalone.command;

import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.MailboxStatus;
import io.culver.sieve.SieveLanguage;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.transfer.migration.FollowedMigrations;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import me.tongfei.progressbar.ProgressBar;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code culver account open} */
@Command(
        name = "open",
        description = {
            "Lets users into accounts that 'import --keep-uids' has filled.",
            "Asks the other server once more, and refuses if anything is missing or has changed."
        })
final class OpenAccountCommand implements Callable<Integer>, FollowedMigrations.Openings {
    @Parameters(arity = "0..*", paramLabel = "NAME", description = "The accounts' login names.")
    private List<String> names = List.of();

    @Option(
            names = "--all",
            description = "Opens all accounts that were imported with this data directory.")
    private boolean isAll;

    @Option(
            names = "--anyway",
            description = "Opens them as they are, without asking the other server.")
    private boolean isUnchecked;

    @Option(
            names = "--at-once",
            paramLabel = "N",
            defaultValue = "4",
            description =
                    "How many accounts are checked at the same time (default: ${DEFAULT-VALUE}).")
    private int atOnce = 4;

    @Spec private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException {
        if (isAll == !names.isEmpty() || atOnce < 1) {
            throw new ParameterException(
                    spec.commandLine(),
                    atOnce < 1 ? "--at-once must be 1 or more" : "Give either names, or --all");
        }
        try (AdministrationClient client = RunningService.connect(spec);
                ProgressBar bar = MigrationOutput.bar("open")) {
            var migrations =
                    new FollowedMigrations(
                            client,
                            RunningService.migrationRecords(spec),
                            new SieveLanguage(),
                            new MigrationOutput(spec.commandLine(), bar));
            List<LoginName> accounts =
                    isAll ? migrations.recorded() : names.stream().map(LoginName::new).toList();
            return migrations.open(accounts, isUnchecked, atOnce, this)
                    ? 0
                    : CommandLine.ExitCode.SOFTWARE;
        }
    }

    @Override
    public synchronized void opened(LoginName account, Map<MailboxName, MailboxStatus> mailboxes) {
        PrintWriter out = spec.commandLine().getOut();
        TerminalText.println(out, "account " + account + " opened");
        if (names.size() == 1) {
            mailboxes.forEach((name, it) ->
                    TerminalText.println(
                            out,
                            "  %s: %d messages, UIDVALIDITY %d, UIDNEXT %d"
                                    .formatted(
                                            name,
                                            it.messages(),
                                            it.uidValidity().value(),
                                            it.uidNext().value())));
        }
    }

    @Override
    public void refused(LoginName account, String reason) {
        TerminalText.println(
                spec.commandLine().getErr(), "culver: " + account + " is not opened: " + reason);
    }
}
