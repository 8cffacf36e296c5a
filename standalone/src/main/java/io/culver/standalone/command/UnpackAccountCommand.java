package io.culver.standalone.command;

import io.culver.operations.transfer.UnpackAccount;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.transfer.grpc.AccountMoves;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code culver account unpack}. */
@Command(
        name = "unpack",
        description = {
            "Restores an account from a file that pack has written, here or elsewhere.",
            "Fails if the account exists, or another one has one of its names."
        })
final class UnpackAccountCommand implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "FILE", description = "The file to read.")
    private Path file = Path.of("");

    @Option(names = Background.OPTION, description = Background.HELP)
    private boolean isBackground;

    @Override
    public Integer call() throws IOException {
        if (isBackground) {
            return Background.start(file, UnpackAccount::new, spec);
        }
        var progress = new MoveProgress(file.toString(), spec.commandLine().getErr());
        try (AdministrationClient client = RunningService.connect(spec);
                InputStream octets = Files.newInputStream(file)) {
            new AccountMoves(client).unpack(octets, file.toString(), progress);
        }
        PrintWriter out = spec.commandLine().getOut();
        out.println("account restored from " + file);
        out.flush();
        return 0;
    }
}
