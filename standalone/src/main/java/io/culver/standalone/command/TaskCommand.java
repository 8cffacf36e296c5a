package io.culver.standalone.command;

import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.node.frame.task.ShowTask;
import io.culver.node.frame.task.Task;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.ConfigurationException;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code culver task}, whose other subcommands are operations. */
@Command(
        name = "task",
        description = "Lists, shows, awaits and cancels long work that runs in the background.",
        addMethodSubcommands = false) // CommandTree adds them
final class TaskCommand {
    @Mixin private RunningService service = new RunningService();
    @Spec private CommandSpec spec = CommandSpec.create();

    @Command(
            name = "download",
            description = "Writes the file that a task has made, such as an export.")
    int download(
            @Parameters(paramLabel = "NUMBER", description = "The task's number.") long number,
            @Parameters(
                            paramLabel = "FILE",
                            converter = StandardStreams.FileOrDash.class,
                            description = "The file to write; - is standard output.")
                    Path path)
            throws IOException {
        try (AdministrationClient connection = service.connect()) {
            var client = new OperationsClient(connection.channel());
            Task task = client.run(new ShowTask(number));
            StoredFile file =
                    task.file()
                            .orElseThrow(() ->
                                    new ConfigurationException(
                                            "task "
                                                    + number
                                                    + " has no file: it makes none, or is not done"));
            if (task.isIncomplete()) {
                StandardStreams.requireNewForIncomplete(path);
            }
            StandardStreams.write(path, spec, out -> client.download(file.value()).writeTo(out));
            TerminalText.println(spec.commandLine().getOut(), "written to " + path);
            if (task.isIncomplete()) {
                TerminalText.println(
                        spec.commandLine().getErr(),
                        "culver: the result is incomplete: see 'task show " + number + "'");
                return 1;
            }
        }
        return 0;
    }
}
