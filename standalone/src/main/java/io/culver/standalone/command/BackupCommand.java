package io.culver.standalone.command;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.backup.ClusterBackup;
import io.culver.standalone.backup.NodeCommands;
import io.culver.standalone.backup.SharedStorage;
import io.culver.storage.BackupExpiry;
import io.culver.storage.StoreBackup;
import io.culver.storage.WrittenBackup;
import io.culver.storage.cassandra.CassandraConfig;
import io.culver.storage.embedded.BackupCheck;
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
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code culver backup}. */
@Command(
        name = "backup",
        description = {
            "Copies all mail and accounts while Culver runs, and verifies the copy.",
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

    @Option(
            names = "--on",
            paramLabel = "COMMAND",
            description =
                    "How to run a line of the shell on a Cassandra node, with {} for its address, such as 'ssh root@{}'. Without it, the lines are printed.")
    private @Nullable String remote;

    @Option(
            names = "--keep",
            paramLabel = "COUNT",
            description =
                    "With --shared: then deletes all backups but the newest COUNT. Without --on, only deletes.")
    private @Nullable Integer kept;

    @Option(
            names = "--delete-larger",
            description =
                    "With --keep: also deletes the last backup that has over twice as much mail as those that stay.")
    private boolean deletesLarger;

    @Option(
            names = "--spot-check",
            description =
                    "With --shared: reads only a thirteenth of the files that DIR has already. A damaged one can then spoil the backups of twelve days.")
    private boolean spotChecks;

    @Option(
            names = "--nodes-at-once",
            paramLabel = "COUNT",
            description =
                    "How many nodes use the shared storage at the same time (default: ${DEFAULT-VALUE}).")
    private int atOnce = NodeCommands.AT_ONCE;

    /** What to do for a cluster, instead of a full copy. */
    private static final class Mode {
        @Option(
                names = "--shared",
                description =
                        "All nodes have mounted DIR. They add a backup to it, and copy only the files that it lacks or has damaged.")
        private boolean shares;

        @Option(names = "--finish", description = "Ends a backup whose printed lines have run.")
        private boolean finishes;

        @Option(
                names = "--check",
                description =
                        "Only checks that a backup is whole, by reading all its files. With --on, a cluster's nodes read it.")
        private boolean checks;
    }

    @Override
    public Integer call() throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        if (kept != null && (!mode.shares || kept < 1)) {
            throw new ParameterException(
                    spec.commandLine(), "--keep needs --shared, and at least 1");
        }
        if (deletesLarger && kept == null) {
            throw new ParameterException(spec.commandLine(), "--delete-larger needs --keep");
        }
        if (spotChecks && !mode.shares) {
            throw new ParameterException(spec.commandLine(), "--spot-check needs --shared");
        }
        if (mode.finishes && remote != null) {
            throw new ParameterException(
                    spec.commandLine(), "--on and --finish are mutually exclusive");
        }
        if (mode.shares) {
            share(out);
        } else {
            lines().forEach(out::println);
        }
        out.flush();
        return 0;
    }

    private void share(PrintWriter out) throws IOException {
        if (remote == null && kept == null) {
            throw new ParameterException(spec.commandLine(), "--shared needs --on or --keep");
        }
        var progress = new BackupProgress(spec.commandLine().getErr());
        var storage = new SharedStorage(directory, progress);
        if (remote != null) {
            Path backup = storage.next(Instant.now());
            Instant begun =
                    new ClusterBackup(cluster.require(), backup, progress)
                            .takeShared(commands(remote), storage);
            whole(backup, begun).forEach(out::println);
            out.flush();
        }
        if (kept != null) {
            storage.keep(kept, deletesLarger, Instant.now());
        }
    }

    private NodeCommands commands(String on) {
        var commands = new NodeCommands(on, nodetool, nodeDirectory, atOnce);
        return spotChecks ? commands.spotChecking() : commands;
    }

    private List<String> lines() throws IOException {
        var progress = new BackupProgress(spec.commandLine().getErr());
        var embedded = new BackupCheck(directory);
        if (mode.checks && embedded.isEmbedded()) {
            embedded.run();
            String unmarked =
                    "; it has no mark of a backup, so run 'culver account resync --all' after restoring it";
            return with(
                    directory + " is whole" + (embedded.isMarked() ? "" : unmarked),
                    BackupExpiry.read(directory));
        }
        if (mode.checks) {
            return whole(
                    directory,
                    remote == null
                            ? ClusterBackup.check(directory, progress)
                            : new ClusterBackup(cluster.require(), directory, progress)
                                    .checkOn(commands(remote)));
        }
        if (mode.finishes) {
            return whole(
                    directory, new ClusterBackup(cluster.require(), directory, progress).finish());
        }
        if (remote != null) {
            return whole(
                    directory,
                    new ClusterBackup(cluster.require(), directory, progress)
                            .take(commands(remote)));
        }
        Optional<CassandraConfig> cassandra = cluster.find();
        if (cassandra.isPresent()) {
            return new ClusterBackup(cassandra.get(), directory, progress)
                    .script(commands("ssh {}"), finishing());
        }
        return copyEmbedded();
    }

    private List<String> copyEmbedded() {
        WrittenBackup written;
        try (AdministrationClient client = service.connect()) {
            written = client.backUp(directory);
        }
        if (isTemporary(directory.toAbsolutePath().normalize()) && Files.notExists(directory)) {
            throw new MailException(
                    MailError.CANNOT,
                    "the service has a temporary directory of its own, in which the copy is lost when it stops: give another place, such as /var/backups/culver");
        }
        if (written.disk() == StoreBackup.Disk.OF_STORE) {
            new BackupProgress(spec.commandLine().getErr())
                    .step(
                            "warning: this copy is on the store's own disk, where it may share the store's files, and their damage; the alerts CulverNoBackup and CulverBackupOld count only a backup to another disk");
        }
        return with("store copied to " + directory, written.restorableUntil());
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

    private static List<String> whole(Path directory, Instant begun) throws IOException {
        return with(
                "%s is whole: it has %s".formatted(directory, BackupProgress.allBefore(begun)),
                BackupExpiry.read(directory));
    }

    private static List<String> with(String line, Optional<Instant> until) {
        return Stream.concat(Stream.of(line), until.map(BackupProgress::restorableUntil).stream())
                .toList();
    }
}
