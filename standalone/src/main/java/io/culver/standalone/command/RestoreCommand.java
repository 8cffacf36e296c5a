package io.culver.standalone.command;

import io.culver.standalone.backup.ClusterRestore;
import io.culver.standalone.backup.LaterKeys;
import io.culver.standalone.backup.NodeCommands;
import io.culver.standalone.backup.ProcessRestore;
import io.culver.standalone.backup.SharedStorage;
import io.culver.storage.BackupExpiry;
import io.culver.storage.embedded.BackupCheck;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code culver restore}. */
@Command(
        name = "restore",
        description = {
            "Loads a cluster's backup into a keyspace that Culver has never used, or copies that of one process into a data directory without a store.",
            "Run it again if it fails before Culver can be started. The exit code is 1 if accounts are damaged."
        })
public final class RestoreCommand implements Callable<Integer> {
    @Mixin private ClusterOption cluster = new ClusterOption();
    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "DIR",
            description =
                    "The directory that 'culver backup' has written. Of shared storage, the newest backup is taken.")
    private Path directory = Path.of("");

    @Option(
            names = "--loader",
            paramLabel = "COMMAND",
            description =
                    "Cassandra's sstableloader, with its options for TLS. It gets the configured user and password, unless it has -u (default: ${DEFAULT-VALUE}).")
    private String loader = "sstableloader";

    @Option(
            names = "--from-cluster",
            paramLabel = "NAME",
            description = "The name of the backup's Cassandra cluster, if this one has another.")
    private @Nullable String origin;

    @Option(
            names = "--on",
            paramLabel = "COMMAND",
            description =
                    "How to run a line of the shell on a Cassandra node, such as 'ssh root@{}'. The nodes then check and load DIR, which they have mounted.")
    private @Nullable String remote;

    @Option(
            names = "--nodes-at-once",
            paramLabel = "COUNT",
            description =
                    "How many nodes check or load at the same time (default: ${DEFAULT-VALUE}).")
    private int atOnce = NodeCommands.AT_ONCE;

    @Option(
            names = "--keys-from",
            paramLabel = "LATER",
            description =
                    "Takes the keys of this later backup of the same store, so that only its master key is needed. Accounts that were shredded since stay closed.")
    private @Nullable Path keysFrom;

    @Mixin private CassandraOptions cassandra = new CassandraOptions();

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description =
                    "For the backup of one process: the data directory (default: culver.data of the configuration).")
    private @Nullable Path data;

    @Override
    public Integer call() throws IOException, InterruptedException {
        var progress = new BackupProgress(spec.commandLine().getErr());
        Optional<LaterKeys.Source> later = cassandra.keysFrom(keysFrom, progress);
        return new BackupCheck(directory).isEmbedded()
                ? restoreProcess(later, progress)
                : restoreCluster(later, progress);
    }

    private int restoreProcess(Optional<LaterKeys.Source> later, BackupProgress progress)
            throws IOException, InterruptedException {
        if (cluster.find().isPresent()) {
            throw new IllegalArgumentException(
                    directory
                            + " is the backup of one process, but the configuration has culver.store: cassandra");
        }
        Path store = (data == null ? cluster.data() : data).resolve("store");
        long closed =
                new ProcessRestore(directory, store, cluster.encryption(), progress).run(later);
        PrintWriter out = spec.commandLine().getOut();
        out.println("restored into " + store);
        printClosed(closed, out);
        String adopt =
                new BackupCheck(directory).isMarked()
                        ? "cluster adopt"
                                + later.map(it -> " --from " + it.backup().toAbsolutePath())
                                        .orElse("")
                        : "account resync --all";
        out.println(
                "start Culver, and run 'culver account verify --all --content' and 'culver %s'"
                        .formatted(adopt));
        out.flush();
        return 0;
    }

    private static void printClosed(long closed, PrintWriter out) {
        if (closed > 0) {
            out.println(
                    "accounts without their keys: %s; erase again those that were erased since, and run 'culver encryption recover-key' for any other"
                            .formatted(closed));
        }
    }

    private int restoreCluster(Optional<LaterKeys.Source> later, BackupProgress progress)
            throws IOException, InterruptedException {
        Optional<NodeCommands> nodes =
                Optional.ofNullable(remote).map(it -> new NodeCommands(it, "nodetool", "", atOnce));
        Path backup = new SharedStorage(directory, progress).newestOrItself();
        ClusterRestore.Result result =
                new ClusterRestore(
                                cluster.requireNew(),
                                cluster.encryption(),
                                backup,
                                loader,
                                progress)
                        .run(Optional.ofNullable(origin), nodes, later);
        PrintWriter out = spec.commandLine().getOut();
        out.println(
                "accounts restored with %s: %s"
                        .formatted(BackupProgress.allBefore(result.begun()), result.accounts()));
        if (result.cut() > 0) {
            out.println("logs cut at a gap after that time: " + result.cut());
        }
        if (result.missing() > 0) {
            out.println(
                    "%s accounts fewer than just before the backup: unless they were deleted for good then, restore another one"
                            .formatted(result.missing()));
        }
        if (result.damaged() > 0) {
            out.println("damaged accounts: " + result.damaged());
        }
        printClosed(result.closed(), out);
        out.println(
                "logins and deliveries wait for 'culver cluster adopt', which repeats the revocations that it finds in the former keyspace: keep that until then");
        out.println(
                "start a mailbox node, and run 'culver account verify --all --content' and 'culver cluster adopt'");
        BackupExpiry.read(backup)
                .ifPresent(it ->
                        out.println(
                                "old mail is in the bucket, which %s all of it until %s; if this cluster replaces the other, run 'culver objects adopt'"
                                        .formatted(
                                                it.isAfter(Instant.now()) ? "keeps" : "has kept",
                                                it)));
        out.flush();
        return result.damaged() == 0 ? 0 : 1;
    }
}
