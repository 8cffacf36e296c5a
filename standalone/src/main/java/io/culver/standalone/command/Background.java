package io.culver.standalone.command;

import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.standalone.administration.AdministrationClient;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.function.Function;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** The option that leaves long work to the service, as a task. */
final class Background {
    static final String OPTION = "--background";
    static final String HELP = Operation.BACKGROUND;

    private Background() {}

    static boolean isGiven(CommandSpec command) {
        return command.commandLine().getParseResult().hasMatchedOption(OPTION);
    }

    /** Returns the exit code. */
    static int start(Operation<?, ?> operation, CommandSpec command) {
        try (AdministrationClient connection = RunningService.connect(command)) {
            return start(connection.operations(), operation, command);
        }
    }

    /** The same for an operation that reads a file, which is uploaded first. */
    static int start(
            Path file, Function<StoredFile, Operation<?, ?>> operation, CommandSpec command)
            throws IOException {
        try (AdministrationClient connection = RunningService.connect(command);
                InputStream octets = StandardStreams.open(file)) {
            var client = connection.operations();
            return start(
                    client,
                    operation.apply(client.upload(String.valueOf(file.getFileName()), octets)),
                    command);
        }
    }

    static int start(OperationsClient client, Operation<?, ?> operation, CommandSpec command) {
        if (!operation.isTask()) {
            throw new ParameterException(
                    command.commandLine(), "This is no long work: leave out " + OPTION);
        }
        TerminalText.println(
                command.commandLine().getOut(), Long.toString(client.start(operation)));
        return 0;
    }
}
