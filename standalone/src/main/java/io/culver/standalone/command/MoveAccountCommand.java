package io.culver.standalone.command;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.node.admin.cluster.Upgrade;
import io.culver.node.feature.transfer.MoveAccounts;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.administration.AdministrationFiles;
import io.culver.standalone.config.ConfigurationException;
import io.culver.transfer.grpc.AccountMoves;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code culver account move}. */
@Command(
        name = "move",
        description = {
            "Moves accounts with everything they have to another running Culver, such as one that"
                    + " stores mail in Cassandra. Mail clients go on there and load nothing again.",
            "Users can go on working until all messages are copied. Then the account accepts no"
                    + " more changes here, but can still be read until you delete it.",
            "If the command fails or is interrupted, run it again."
        })
final class MoveAccountCommand implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();

    @ArgGroup(multiplicity = "1")
    private AccountSelection accounts = new AccountSelection();

    // Picocli passes null for an option that is not given.
    @Option(
            names = "--to",
            paramLabel = "DIR",
            description = "The data directory of the Culver that gets the accounts.")
    private @Nullable Path target;

    @Option(
            names = "--cancel",
            description =
                    "Makes accounts accept changes here again. Only if users do not use them elsewhere. Mail clients load their mail anew.")
    private boolean isCancellation;

    @Mixin private ArrivalOptions arrival = new ArrivalOptions();

    @Option(names = Background.OPTION, description = Background.HELP)
    private boolean isBackground;

    @Override
    public Integer call() throws IOException {
        if ((target == null) != isCancellation) {
            throw new ConfigurationException("give either --to and a data directory, or --cancel");
        }
        if (isBackground) {
            return Background.start(task(), spec);
        }
        try (AdministrationClient client = RunningService.connect(spec)) {
            if (target == null) {
                for (String name : accounts.names(client)) {
                    print(
                            "account "
                                    + name
                                    + (new AccountMoves(client).cancel(new LoginName(name))
                                            ? " accepts changes"
                                            : " follows another server until culver account open"));
                }
                return 0;
            }
            try (AdministrationClient other = AdministrationClient.open(target)) {
                Upgrade.requireRecentDestination(other.channel());
                for (String name : accounts.names(client)) {
                    var progress = new MoveProgress(name, spec.commandLine().getErr());
                    new AccountMoves(client)
                            .moveTo(other, new LoginName(name), arrival.terms(), progress)
                            .forEach(it -> print("account " + name + ": dropped: " + it));
                    print("account " + name + " moved");
                }
            }
            if (accounts.one().isEmpty()) {
                print(MoveAccounts.LEFT_BEHIND);
            }
        }
        return 0;
    }

    /** The same move for the service to run. */
    private MoveAccounts task() throws IOException {
        Optional<LoginName> one = accounts.one();
        if (target == null) {
            return new MoveAccounts(
                    one, one.isEmpty(), Optional.empty(), Optional.empty(), true, false, false);
        }
        var files = new AdministrationFiles(target);
        return new MoveAccounts(
                one,
                one.isEmpty(),
                Optional.of("127.0.0.1:" + files.readPort()),
                Optional.of(Secret.of(Files.readString(files.token()).strip())),
                false,
                arrival.terms().replaces(),
                arrival.terms().keepsRights());
    }

    private void print(String line) {
        TerminalText.println(spec.commandLine().getOut(), line);
    }
}
