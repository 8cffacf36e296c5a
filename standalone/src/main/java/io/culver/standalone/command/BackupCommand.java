package io.culver.standalone.command;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.backup.ClusterBackup;
import io.culver.standalone.backup.NodeCommands;
import io.culver.storage.BackupExpiry;
import io.culver.storage.cassandra.CassandraConfig;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code culver backup}. */
@Command(
        name = "backup",
        description = {
            "Copies all mail and accounts while Culver runs.",
            "A copy of the embedded store takes the place of the directory 'store' in the data directory when you need it. For Cassandra, give --config; see 'culver restore' and 'culver account pack --backup'."
        })
public final class BackupCommand implements Callable<Integer> {
    @Mixin private RunningService service = new RunningService();
    @Mixin private ClusterOption cluster = new ClusterOption();
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "DIR", description = "The directory to create.")
    private Path directory = Path.of("");

    @ArgGroup private Mode mode = new Mode();

    @Option(
            names = "--nodetool",
            paramLabel = "COMMAND",
            description = "nodetool on the nodes, with its options (default: ${DEFAULT-VALUE}).")
    private String nodetool = "nodetool";

    @Option(
            names = "--node-directory",
            paramLabel = "DIR",
            description =
                    "Where Cassandra was started on the nodes, if its data directory is relative.")
    private String nodeDirectory = "";

    /** What to do for a cluster; without any, the command prints a script. */
    private static final class Mode {
        @Option(
                names = "--on",
                paramLabel = "COMMAND",
                description =
                        "How to run a line of the shell on a Cassandra node, with {} for its address, such as 'ssh root@{}'. Without it, the lines are printed.")
        private @Nullable String remote;

        @Option(names = "--finish", description = "Ends a backup whose printed lines have run.")
        private boolean finishes;

        @Option(names = "--check", description = "Only checks that a cluster's backup is whole.")
        private boolean checks;
    }

    @Override
    public Integer call() throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        lines().forEach(out::println);
        out.flush();
        return 0;
    }

    private List<String> lines() throws IOException {
        var progress = new BackupProgress(spec.commandLine().getErr());
        if (mode.checks) {
            return whole(ClusterBackup.check(directory, progress));
        }
        if (mode.finishes) {
            return whole(new ClusterBackup(cluster.require(), directory, progress).finish());
        }
        if (mode.remote != null) {
            var commands = new NodeCommands(mode.remote, nodetool, nodeDirectory);
            return whole(new ClusterBackup(cluster.require(), directory, progress).take(commands));
        }
        Optional<CassandraConfig> cassandra = cluster.find();
        if (cassandra.isPresent()) {
            return new ClusterBackup(cassandra.get(), directory, progress)
                    .script(new NodeCommands("ssh {}", nodetool, nodeDirectory), finishing());
        }
        Optional<Instant> until;
        try (AdministrationClient client = service.connect()) {
            until = client.backUp(directory);
        }
        if (isTemporary(directory.toAbsolutePath().normalize()) && Files.notExists(directory)) {
            throw new MailException(
                    MailError.CANNOT,
                    "the service has a temporary directory of its own, in which the copy is lost when it stops: give another place, such as /var/backups/culver");
        }
        return with("store copied to " + directory, until);
    }

    /** Systemd's {@code PrivateTmp=} replaces these directories for a service. */
    private static boolean isTemporary(Path path) {
        return path.startsWith("/tmp") || path.startsWith("/var/tmp");
    }

    private List<String> finishing() {
        List<String> words = new ArrayList<>(List.of("culver", "backup", "--finish"));
        cluster.file().ifPresent(it -> words.add("--config=" + it.toAbsolutePath()));
        words.add(directory.toAbsolutePath().toString());
        return words;
    }

    private List<String> whole(Instant begun) throws IOException {
        return with(
                "%s is whole: it has %s".formatted(directory, BackupProgress.allBefore(begun)),
                BackupExpiry.read(directory));
    }

    private static List<String> with(String line, Optional<Instant> until) {
        return Stream.concat(Stream.of(line), until.map(BackupProgress::restorableUntil).stream())
                .toList();
    }
}
