package io.culver.standalone.whole;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.file.PrivateFiles;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.node.admin.cluster.Health;
import io.culver.node.admin.upkeep.RebuildIndexes;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.testkit.disk.WriteErrors;
import io.culver.testkit.disk.WriteErrors.Call;
import io.culver.testkit.disk.WriteErrors.Errno;
import io.culver.testkit.disk.WriteErrors.Fault;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Each call by which one process writes each kind of file fails with each error that it can return:
 * for a minute, which the calls and errors of a kind share; once; and until the process is killed.
 */
@Proof
@Execution(ExecutionMode.CONCURRENT)
class WriteErrorsIT {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** The pace of the users. */
    private static final Duration BETWEEN_USES = Duration.ofMillis(500);

    /** In each message. */
    private static final String WORD = "wombat";

    /** What makes the server write a kind of file. */
    private enum Use {
        MAIL,
        FLUSH,
        INDEX
    }

    /** Uploads of IMAP and JMAP have no file, and audit trails are rows: both are in the store. */
    enum Kind {
        LOG("*/store/rocksdb/*.log", "store", Use.FLUSH, Call.values()),
        TABLE("rocksdb:high */store/rocksdb/*.sst", "store", Use.FLUSH, Call.values()),
        BLOB("*/store/rocksdb/*.blob", "store", Use.FLUSH, Call.values()),
        COMPACTION("rocksdb:low */store/rocksdb/*.sst", "store", Use.FLUSH, Call.values()),
        // Only opening the store creates one, so its writes must fail first.
        MANIFEST("*/store/rocksdb/MANIFEST-*", "store", Use.FLUSH, Call.WRITE, Call.SYNC),
        DIRECTORY("*/store/rocksdb", "store", Use.FLUSH, Call.SYNC),
        SPOOL("*/data/incoming/*", "spool", Use.MAIL, Call.CREATE, Call.WRITE),
        INDEX("*/search/*-*-*-*-*/*", "index", Use.INDEX, Call.values()),
        ALL("*/data/*", "store", Use.FLUSH, Call.WRITE, Call.SYNC, Call.CREATE);

        private final String pattern;
        private final String part;
        private final Use use;

        @SuppressWarnings("ImmutableEnumChecker") // made by List.of
        private final List<Call> calls;

        Kind(String pattern, String part, Use use, Call... calls) {
            this.pattern = pattern;
            this.part = part;
            this.use = use;
            this.calls = List.of(calls);
        }

        List<Fault> faults(List<Call> failing) {
            List<Fault> faults = new ArrayList<>();
            for (Call call : failing) {
                call.errors().forEach(it -> faults.add(new Fault(pattern, call, it)));
            }
            return faults;
        }
    }

    @ParameterizedTest
    @EnumSource(from = "LOG", to = "DIRECTORY")
    void filesOfTheStore(Kind kind, @TempDir Path folder) throws Exception {
        servesAgainAndLosesNothing(kind, folder);
    }

    @ParameterizedTest
    @EnumSource(names = {"SPOOL", "ALL"})
    void otherFiles(Kind kind, @TempDir Path folder) throws Exception {
        servesAgainAndLosesNothing(kind, folder);
    }

    @Test
    void filesOfTheIndex(@TempDir Path folder) throws Exception {
        servesAgainAndLosesNothing(Kind.INDEX, folder);
    }

    private static void servesAgainAndLosesNothing(Kind kind, Path folder) throws Exception {
        WriteErrors disk = WriteErrors.prepare(folder);
        try (var server =
                new TroubledServer(
                        folder.resolve("data"), List.of(), List.of(), disk.environment())) {
            var trial = new Trial(kind, folder, disk, server);
            try {
                trial.begin();
                trial.failForAMinute();
                trial.failOnce();
                trial.failUntilKilled();
            } catch (AssertionError | IOException | RuntimeException e) {
                throw new AssertionError(trial.fault + "\n" + server.output(), e);
            }
        }
    }

    private static final class Trial {
        private final Kind kind;
        private final Path folder;
        private final WriteErrors disk;
        private final TroubledServer server;
        private final SplittableRandom random = new SplittableRandom(1);
        private Fault fault;
        private Optional<Fault> rebuilt = Optional.empty();
        private int messages;

        Trial(Kind kind, Path folder, WriteErrors disk, TroubledServer server) {
            this.kind = kind;
            this.folder = folder;
            this.disk = disk;
            this.server = server;
            this.fault = kind.faults(kind.calls).getFirst();
        }

        void begin() throws IOException {
            // Lucene's files are synced once they are large.
            for (int i = 0; i < (kind == Kind.INDEX ? 4 : 1); i++) {
                assertTrue(server.deliver(message(kind == Kind.INDEX ? 200_000 : 1_000)));
            }
            assertTrue(server.findsInAll(WORD));
            assertEquals(Health.Verdict.OK, server.health().verdict());
        }

        void failForAMinute() throws IOException {
            List<Fault> faults = new ArrayList<>(kind.faults(kind.calls));
            if (kind == Kind.MANIFEST) {
                faults.addAll(kind.faults(List.of(Call.CREATE)));
            }
            for (Fault next : faults) {
                long end = System.nanoTime() + MINUTE.dividedBy(faults.size()).toNanos();
                fault = next;
                disk.failAlways(fault);
                useUntil(() -> disk.hasHit() && isNamed() && System.nanoTime() - end > 0);
                assertTrue(server.page("/prometheus").contains("\nculver_cluster_verdict 1.0"));
                var _ = server.page("/health/readiness");
                server.assertHasWhatItSaid();
            }
            disk.end();
            assertRecovers();
        }

        private boolean isNamed() {
            return server.health().symptoms().stream().anyMatch(it -> it.part().equals(kind.part));
        }

        void failOnce() throws IOException {
            for (Fault next : kind.faults(kind.calls)) {
                fault = next;
                disk.failOnce(fault);
                useUntil(disk::hasHit);
                paced(() -> server.deliver(message(1_000)));
            }
            if (kind == Kind.MANIFEST) {
                failOnceWhileOpening();
            }
            assertRecovers();
        }

        private void failOnceWhileOpening() {
            for (Errno error : Call.CREATE.errors()) {
                disk.failAlways(new Fault("*/store/rocksdb/*", Call.WRITE, Errno.EIO));
                paced(() -> !server.append(message(1_000)));
                fault = new Fault(kind.pattern, Call.CREATE, error);
                disk.failOnce(fault);
                paced(() -> server.deliver(message(1_000)));
                assertTrue(disk.hasHit());
            }
        }

        void failUntilKilled() throws IOException, InterruptedException {
            fault = new Fault(kind.pattern, kind.calls.getLast(), Errno.EDQUOT);
            disk.failAlways(fault);
            useUntil(disk::hasHit);
            server.kill();
            disk.end();
            server.start();
            assertRecovers();
        }

        private void assertRecovers() throws IOException {
            paced(() -> server.deliver(message(300_000)) && server.append(message(1_000)));
            assertTrue(server.page("/prometheus").contains("\nculver_store_accepts_mail 1.0"));
            server.assertHasWhatItSaid();
            paced(() -> server.findsInAll(WORD));
        }

        private void useUntil(Callable<Boolean> isDone) {
            paced(() -> {
                use();
                return isDone.call();
            });
        }

        private static void paced(Callable<Boolean> attempt) {
            eventually(() -> {
                boolean isDone = attempt.call();
                if (!isDone) {
                    LockSupport.parkNanos(BETWEEN_USES.toNanos());
                }
                return isDone;
            });
        }

        private void use() throws IOException {
            var _ = server.deliver(message(kind == Kind.SPOOL ? 300_000 : 1_000));
            var _ = server.append(message(kind == Kind.BLOB ? 40_000 : 1_000));
            if (kind.use == Use.MAIL || !disk.hasHit()) {
                var _ = server.findsInAll(WORD);
            }
            if (kind.use != Use.MAIL && !disk.hasHit()) {
                runUpkeep();
            }
        }

        /** A backup flushes, which begins a new log, and a few flushes cause a compaction. */
        private void runUpkeep() throws IOException {
            Path backup = folder.resolve("backup");
            try (AdministrationClient operator = server.operator()) {
                if (kind.use == Use.FLUSH) {
                    var _ = operator.backUp(backup);
                } else if (!rebuilt.equals(Optional.of(fault))) {
                    rebuilt = Optional.of(fault); // once, as it is committed only later
                    var account = Optional.of(new LoginName(CulverProcess.ACCOUNT));
                    var _ = operator.run(new RebuildIndexes(account, false));
                }
            } catch (MailException refusal) {
                assertTrue(refusal.isTemporary(), refusal::toString);
            }
            PrivateFiles.deleteDirectory(backup);
        }

        /** A message that compresses little. */
        private String message(int size) {
            byte[] octets = new byte[size];
            random.nextBytes(octets);
            String filling = Base64.getMimeEncoder().encodeToString(octets);
            String head = "Subject: " + ++messages + "\r\nMIME-Version: 1.0\r\n";
            String text =
                    kind == Kind.INDEX
                            ? filling.replaceAll("(\\w{10})", "$1 ")
                            : "--b\r\nContent-Type: image/png\r\n\r\n" + filling;
            return head
                    + "Content-Type: multipart/mixed; boundary=b\r\n\r\n--b\r\n\r\n"
                    + String.join("\r\n", WORD, text, "--b--\r\n");
        }
    }
}
