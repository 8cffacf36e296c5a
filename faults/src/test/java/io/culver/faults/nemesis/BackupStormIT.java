package io.culver.faults.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.faults.history.Event;
import io.culver.faults.history.Received;
import io.culver.faults.history.Verb;
import io.culver.faults.invariant.Checker;
import io.culver.faults.invariant.Verdict;
import io.culver.faults.storm.Storm;
import io.culver.faults.storm.StormClock;
import io.culver.faults.storm.StormSetting;
import io.culver.standalone.Culver;
import io.culver.standalone.config.ConfigFile;
import io.culver.standalone.config.Settings;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.cassandra.CassandraProcess;
import io.culver.testkit.cassandra.CommitLogSync;
import io.culver.testkit.cassandra.NodeSetting;
import io.culver.testkit.cassandra.OperatorPrograms;
import io.culver.testkit.proof.Proof;
import io.culver.testkit.proof.ProofSize;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes backups of three Cassandra nodes during one storm, and restores each into a new keyspace of
 * another cluster. What clients read there joins the storm's history, as if they had read it while
 * the backup was taken. {@code -Dbackups=N} sets their number.
 */
@Proof
class BackupStormIT {
    private static final int BACKUPS = Integer.getInteger("backups", ProofSize.of(2, 3));
    private static final int USERS = 6;
    private static final Duration PUSH = Duration.ofHours(1);
    private static final int CHANGES_BETWEEN = 50;

    @TempDir private Path folder;
    private final StormClock clock = new StormClock();
    private final Queue<Event> history = new ConcurrentLinkedQueue<>();
    private final Semaphore changes = new Semaphore(0);

    /** A backup, with times of the storm's clock. */
    private record Taken(Path directory, long begun, long ended) {}

    @Test
    void everyBackupHasWhatWasAcknowledgedBeforeIt() throws Exception {
        var programs = new OperatorPrograms(folder.resolve("programs"));
        List<Taken> backups = storm(programs);
        List<Event> events = new ArrayList<>(history);
        CassandraProcess target =
                CassandraNode.ring(1, _ -> NodeSetting.of(CommitLogSync.BATCH)).getFirst();
        List<Event> tooLate = new ArrayList<>(history);
        try (target) {
            programs.loadInto(target);
            for (int i = 1; i <= backups.size(); i++) {
                Taken backup = backups.get(i - 1);
                List<Event> read =
                        restore(backup, target, programs, i).stream()
                                .map(this::inFormerLife)
                                .toList();
                events.addAll(during(backup, read));
                if (i == 1) {
                    tooLate.addAll(during(backups.getLast(), read));
                }
            }
        }
        Verdict verdict = Checker.check(events, PUSH);
        var report = new StormReport(events, verdict);
        System.out.println(report.summary() + report.details());
        assertEquals(0, verdict.total(), report::details);
        assertTrue(
                Checker.check(tooLate, PUSH).counts().containsKey("I5"),
                "the first backup passes for the last");
    }

    /**
     * A restore begins a new life, whose UIDVALIDITY and highest mod-sequence the storm has never
     * had. Checks that both are new, and puts the former UIDVALIDITY in their place, so that the
     * messages can be compared.
     */
    private Event inFormerLife(Event read) {
        if (read.verb() != Verb.SYNC || !read.isOk()) {
            return read;
        }
        List<Event> before = history.stream().filter(it -> it.user().equals(read.user())).toList();
        String former =
                before.stream()
                        .filter(it ->
                                it.verb() == Verb.SYNC
                                        && it.code("MAILBOXID").equals(read.code("MAILBOXID")))
                        .flatMap(it -> it.code("UIDVALIDITY").stream())
                        .findFirst()
                        .orElseThrow();
        String renewed = read.code("UIDVALIDITY").orElseThrow();
        assertTrue(Long.parseLong(renewed) > Long.parseLong(former), read::toString);
        long highest = Long.parseLong(read.code("HIGHESTMODSEQ").orElseThrow());
        assertTrue(
                before.stream()
                        .flatMap(it -> it.code("HIGHESTMODSEQ").stream())
                        .allMatch(it -> Long.parseLong(it) < highest),
                read::toString);
        return new Event(
                read.begun(),
                read.ended(),
                read.user(),
                read.session(),
                read.call(),
                read.outcome(),
                read.received().stream()
                        .filter(it -> !it.text().contains("[HIGHESTMODSEQ "))
                        .map(it ->
                                Received.of(
                                        it.at(),
                                        it.text()
                                                .replace(
                                                        "[UIDVALIDITY " + renewed,
                                                        "[UIDVALIDITY " + former)))
                        .toList());
    }

    private static List<Event> during(Taken backup, List<Event> read) {
        List<Event> moved = new ArrayList<>();
        for (Event it : read) {
            moved.add(
                    new Event(
                            backup.begun(),
                            backup.ended() + moved.size(),
                            it.user(),
                            it.session(),
                            it.call(),
                            it.outcome(),
                            it.received()));
        }
        return moved;
    }

    private static StormSetting setting(List<InetSocketAddress> endpoints) {
        return new StormSetting(
                endpoints,
                false,
                USERS,
                2,
                Long.MAX_VALUE,
                Duration.ofDays(1),
                Duration.ofMillis(300),
                Duration.ofSeconds(1),
                Duration.ofMinutes(1),
                Duration.ofSeconds(2),
                38,
                StormCluster.PASSWORD);
    }

    private List<Taken> storm(OperatorPrograms programs) throws Exception {
        List<Taken> backups = new ArrayList<>();
        try (var cluster =
                StormCluster.start(
                        ClusterSetting.SMALL,
                        List.of(),
                        Files.createDirectory(folder.resolve("cluster")))) {
            programs.reach(cluster.cassandras());
            cluster.addAccounts(USERS);
            var storm = new Storm(setting(cluster.endpoints()), clock, this::note);
            var load =
                    new FutureTask<>(() -> {
                        storm.run(() -> {});
                        return true;
                    });
            Thread.startVirtualThread(load);
            try {
                for (int i = 1; i <= BACKUPS; i++) {
                    awaitChanges();
                    backups.add(take(cluster, programs, i));
                }
            } finally {
                storm.end();
            }
            var _ = load.get();
        }
        return backups;
    }

    private void note(Event event) {
        history.add(event);
        if (event.isOk() && Set.of(Verb.APPEND, Verb.STORE, Verb.MOVE).contains(event.verb())) {
            changes.release();
        }
    }

    private void awaitChanges() throws InterruptedException {
        changes.drainPermits();
        assertTrue(
                changes.tryAcquire(CHANGES_BETWEEN, 10, TimeUnit.MINUTES), "the storm has stopped");
    }

    private Taken take(StormCluster cluster, OperatorPrograms programs, int number)
            throws Exception {
        Path directory = folder.resolve("backup-" + number);
        String config = "--config=" + cluster.config("mailbox", 0);
        long begun = clock.now();
        if (number % 4 == 2) {
            takeAcrossAKill(
                    cluster.cassandras().get(number % 3),
                    programs,
                    culver("backup", config, directory.toString()));
            culver("backup", "--finish", config, directory.toString());
        } else {
            culver("backup", config, "--on=" + programs.bin() + "/ssh {}", directory.toString());
        }
        System.out.printf("backup %s took %s s%n", number, (clock.now() - begun) / 1_000_000);
        return new Taken(directory, begun, clock.now());
    }

    /** The node misses commits after the others' logs are copied, and has later ones in its own. */
    private void takeAcrossAKill(
            CassandraProcess node, OperatorPrograms programs, List<String> script)
            throws Exception {
        List<String> lines = script.stream().filter(it -> it.startsWith("ssh ")).toList();
        String late =
                lines.stream()
                        .filter(it ->
                                it.startsWith("ssh " + node.address())
                                        && it.contains(".account_log"))
                        .findFirst()
                        .orElseThrow();
        int step = (int) lines.stream().takeWhile(it -> !it.contains(".account_object")).count();
        run(programs, lines.subList(0, step).stream().filter(it -> !it.equals(late)).toList());
        node.kill();
        awaitChanges();
        node.restart();
        awaitChanges();
        run(programs, List.of(late));
        run(programs, lines.subList(step, lines.size()));
    }

    private static void run(OperatorPrograms programs, List<String> lines)
            throws IOException, InterruptedException {
        var shell =
                new ProcessBuilder("sh", "-ec", String.join("\n", lines)).redirectErrorStream(true);
        shell.environment().merge("PATH", programs.bin() + ":", (path, bin) -> bin + path);
        Process process = shell.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
    }

    private List<Event> restore(
            Taken backup, CassandraProcess target, OperatorPrograms programs, int number)
            throws Exception {
        Path data = folder.resolve("data-" + number);
        Path config =
                Files.writeString(
                        folder.resolve("restored.yml"),
                        """
                        culver:
                          store: cassandra
                          warm-up: false
                          data: %s
                          imap: {port: 0, insecure-plaintext-login: true}
                          cassandra: {contact-points: "%s:%s", keyspace: restored_%s, replication-factor: 1}
                        """
                                .formatted(
                                        data,
                                        target.address(),
                                        target.contactPoint().getPort(),
                                        number));
        String cluster =
                Files.readString(backup.directory().resolve("backup.json"))
                        .replaceFirst("(?s).*?\"cluster\" : \"(.*?)\".*", "$1");
        long begun = clock.now();
        List<String> said =
                culver(
                        "restore",
                        "--config=" + config,
                        "--from-cluster=" + cluster,
                        "--loader=" + programs.bin() + "/sstableloader",
                        backup.directory().toString());
        System.out.printf(
                "restore %s took %s s: %s%n",
                number, (clock.now() - begun) / 1_000_000, said.subList(0, said.size() - 1));
        assertTrue(said.getFirst().endsWith(": " + USERS), said::toString);
        try (CulverServer server = CulverServer.start(Settings.of(ConfigFile.read(config)))) {
            culver("account", "verify", "--all", "--content", "--data=" + data);
            culver("cluster", "adopt", "--rehearsal", "--data=" + data);
            return Storm.readAll(
                    setting(List.of(server.frontend().orElseThrow().address().orElseThrow())),
                    number);
        }
    }

    @CanIgnoreReturnValue
    private static List<String> culver(String... arguments) {
        var out = new StringWriter();
        var command = Culver.commandLine(arguments).setOut(new PrintWriter(out));
        assertEquals(0, command.execute(arguments), out::toString);
        return out.toString().lines().toList();
    }
}
