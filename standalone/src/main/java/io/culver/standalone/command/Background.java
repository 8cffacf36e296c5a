package io.culver.standalone.command;

import io.culver.operations.api.Operation;
import io.culver.operations.grpc.OperationsClient;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** The option that leaves long work to the service, as a task. */
final class Background {
    static final String OPTION = "--background";
    static final String HELP = "Starts it as a task, and prints the task's number.";

    private Background() {}

    static boolean isGiven(CommandSpec command) {
        return command.commandLine().getParseResult().hasMatchedOption(OPTION);
    }

    /** Returns the exit code. */
    static int start(OperationsClient client, Operation<?> operation, CommandSpec command) {
        if (!operation.isTask()) {
            throw new ParameterException(
                    command.commandLine(), "This is no long work: leave out " + OPTION);
        }
        TerminalText.println(
                command.commandLine().getOut(), Long.toString(client.start(operation)));
        return 0;
    }
}
