package io.culver.standalone.command;

import io.culver.node.admin.cluster.Upgrade;
import io.culver.node.feature.transfer.UnpackAccount;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.transfer.grpc.AccountMoves;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code culver account unpack}. */
@Command(
        name = "unpack",
        description = {
            "Restores an account from a file that pack has written, here or elsewhere.",
            "Fails if the account exists, or another one has one of its names. Mail clients load its mail anew."
        })
final class UnpackAccountCommand implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "FILE",
            converter = StandardStreams.FileOrDash.class,
            description = "The file to read; - is standard input.")
    private Path file = Path.of("");

    @Mixin private ArrivalOptions arrival = new ArrivalOptions();

    @Option(names = "--take-credentials", description = AccountMoves.Later.TAKE_HELP)
    private boolean takesCredentials;

    @Option(names = "--as-packed", description = AccountMoves.Later.IGNORE_HELP)
    private boolean isAsPacked;

    @Option(names = Background.OPTION, description = Background.HELP)
    private boolean isBackground;

    @Override
    public Integer call() throws IOException {
        AccountMoves.Later later = AccountMoves.Later.of(takesCredentials, isAsPacked);
        if (isBackground) {
            AccountMoves.Terms terms = arrival.terms();
            return Background.start(
                    file,
                    it ->
                            new UnpackAccount(
                                    it,
                                    terms.replaces(),
                                    terms.keepsRights(),
                                    takesCredentials,
                                    isAsPacked),
                    spec);
        }
        var progress = new MoveProgress(file.toString(), spec.commandLine().getErr());
        PrintWriter out = spec.commandLine().getOut();
        try (AdministrationClient client = RunningService.connect(spec);
                var source = RereadableFile.of(file)) {
            Upgrade.requireRecentDestination(client.channel());
            AccountMoves.Unpacked done =
                    new AccountMoves(client)
                            .unpack(source, file.toString(), arrival.terms(), later, progress);
            done.dropped().forEach(it -> TerminalText.println(out, "dropped: " + it));
            done.takenOver().forEach(it -> TerminalText.println(out, "since the pack: " + it));
        }
        out.println("account restored from " + file);
        out.flush();
        return 0;
    }
}
