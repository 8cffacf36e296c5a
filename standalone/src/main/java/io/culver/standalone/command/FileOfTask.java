package io.culver.standalone.command;

import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.OperationType;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.file.DeleteFile;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.node.frame.task.AwaitTask;
import io.culver.node.frame.task.Task;
import io.culver.node.frame.task.TaskState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * Runs an operation as a task, and downloads its file. So the work, which may have used up an
 * approval, is not lost with the command.
 */
record FileOfTask(OperationsClient client, CommandSpec spec, Output out) {
    private static final String OPTION = "--output";

    /** Between two lines of progress. */
    private static final int WAIT_SECONDS = 5;

    static OptionSpec option() {
        return OptionSpec.builder(OPTION)
                .paramLabel("FILE")
                .type(Path.class)
                .converters(new StandardStreams.FileOrDash())
                .description(
                        "The new file to write (default: one in the current directory, named by the time); - is standard output.")
                .build();
    }

    private static Optional<Path> given(CommandSpec command) {
        return Optional.ofNullable(command.findOption(OPTION).<Path>getValue());
    }

    /** Refuses before the work, which can take hours. */
    static void check(CommandSpec command) {
        Optional<Path> path = given(command).map(Path::toAbsolutePath);
        if (Background.isGiven(command)) {
            if (path.isPresent()) {
                throw new ParameterException(
                        command.commandLine(),
                        "Leave out " + OPTION + ": task download writes the file of a task");
            }
            return;
        }
        if (given(command).filter(StandardStreams::isOutput).isPresent()) {
            return;
        }
        path.ifPresent(FileOfTask::requireNew);
        Path directory = path.map(Path::getParent).orElse(Path.of("").toAbsolutePath());
        if (!Files.isDirectory(directory) || !Files.isWritable(directory)) {
            throw new IllegalArgumentException(
                    "cannot write in " + directory + ": name another place with " + OPTION);
        }
    }

    private static void requireNew(Path path) {
        if (!StandardStreams.isOutput(path) && Files.exists(path)) {
            throw new IllegalArgumentException(path + " exists: name a new file with " + OPTION);
        }
    }

    <R extends Record> void make(Operation<?, R> operation) {
        long number = client.start(operation);
        out.note(
                "task %1$s: if this command is interrupted, use 'task wait %1$s' and 'task download %1$s FILE'"
                        .formatted(number));
        Task task = await(number);
        if (task.state() != TaskState.DONE) {
            out.failure("nothing was written: " + task.reason().orElse("the task was cancelled"));
            return;
        }
        StoredFile file = task.file().orElseThrow();
        OperationsClient.Download download = client.download(file.value());
        Path path = given(spec).orElse(Path.of(download.entry().name()));
        try {
            write(download, path);
        } catch (IOException e) {
            out.failure(
                    "%s was not written: %s; use 'task download %s FILE'"
                            .formatted(path, ErrorText.of(e), number));
            return;
        }
        operation.print(task.resultAs(OperationType.resultOf(operation)).orElseThrow(), out);
        out.line("written to %s", path);
        // What a pipe has taken may still be lost at its other end.
        if (!StandardStreams.isOutput(path)) {
            client.run(new DeleteFile(file.value()));
        }
    }

    private Task await(long number) {
        while (true) {
            Task task = client.run(new AwaitTask(number, Optional.of(WAIT_SECONDS)));
            if (task.state().hasEnded()) {
                return task;
            }
            out.progress("task " + number + ": " + task.stateText());
        }
    }

    /** The file gets its name only when it is whole. */
    private void write(OperationsClient.Download download, Path path) throws IOException {
        try {
            requireNew(path);
            StandardStreams.write(path, spec, download::writeTo);
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        } finally {
            download.pieces().close();
        }
    }
}
