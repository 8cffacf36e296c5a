package io.culver.standalone.server;

import io.culver.model.LoginName;
import io.culver.proto.log.AuditLine;
import io.culver.runtime.Waits;
import io.culver.runtime.memory.Heap;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.commons.io.file.PathUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the JVM compile what mail programs use first, while the server is ready already: a second
 * server with a store of its own does an {@link Exercise}. It pauses while the real server has
 * work.
 */
final class BackgroundWarmUp implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(BackgroundWarmUp.class);

    /** The directory of the second server, in the data directory. */
    static final String DIRECTORY = "warm-up";

    private static final int ROUNDS = 30;

    /** The real server has no work if no call has ended for this long. */
    private static final Duration PAUSE = Duration.ofMillis(300);

    /** After this many pauses, a minute, the real server's work has done the same. */
    private static final int PAUSES_MAX = 200;

    /** A smaller heap has no room for a second server. */
    private static final long HEAP_MIN = 256L << 20;

    /** With less free room, the real store may need what the second one would take. */
    private static final long DISK_MIN = 1L << 30;

    private final Path data;
    private final Path directory;
    private final String store;
    private final LongSupplier calls;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread = Thread.ofPlatform().daemon().name("warm-up").unstarted(this::run);
    private long callsSeen = -1;
    private int pauses;

    /**
     * @param store the second server's value of {@code culver.store}
     * @param calls counts the calls that the real server has answered
     */
    BackgroundWarmUp(Path data, String store, LongSupplier calls) {
        this.store = store;
        this.data = data;
        this.directory = data.resolve(DIRECTORY);
        this.calls = calls;
    }

    /** For the server of this process, with the same kind of store unless that is Cassandra. */
    static BackgroundWarmUp beside(ProcessParts process) {
        String store = process.settings().server().store();
        MeterRegistry meters = process.meters();
        return new BackgroundWarmUp(
                process.data(),
                store.equals("embedded") ? store : "memory",
                () -> meters.find("rpc_seconds").timers().stream().mapToLong(Timer::count).sum());
    }

    /** Whether the JVM has room for it, and an optimizing compiler. */
    static boolean isUseful() {
        return Heap.ofThisProcess().size().octets() >= HEAP_MIN
                && !System.getProperty("java.vm.info", "").contains("emulated-client");
    }

    void start() {
        thread.start();
    }

    /** A failure is only logged, because the server works without a warm-up. */
    private void run() {
        try {
            int rounds = exercise(ROUNDS);
            if (rounds > 0 && awaitTurn()) {
                System.gc(); // returns the second server's heap to the system
            }
            log.atDebug().addKeyValue("rounds", rounds).log("Warm-up has ended");
        } catch (IOException | RuntimeException failure) {
            log.atWarn().setCause(failure).log("Warm-up failed; the first requests will be slow");
        }
    }

    /** Returns the number of rounds that were done. */
    int exercise(int rounds) throws IOException {
        deleteDirectory(); // of a process that was killed
        if (data.toFile().getUsableSpace() < DISK_MIN || !awaitTurn()) {
            return 0;
        }
        try (var user = AuditLine.UnloggedUser.open();
                CulverServer server = WarmUp.start(directory, Map.of("culver.store", store));
                var administration = server.administration().orElseThrow()) {
            var login = new LoginName(user.name());
            return awaitTurn()
                    ? rounds(new Exercise(WarmUp.address(server), administration, login), rounds)
                    : 0;
        } finally {
            deleteDirectory();
        }
    }

    private int rounds(Exercise exercise, int rounds) throws IOException {
        exercise.fill();
        int done = 0;
        try (ImapSession session = exercise.logIn()) {
            while (done < rounds && awaitTurn()) {
                exercise.download(session, done++);
            }
        }
        return done;
    }

    /** Waits while the real server has work. Returns false if the warm-up should end. */
    private boolean awaitTurn() {
        try {
            for (long now = calls.getAsLong(); now != callsSeen; now = calls.getAsLong()) {
                callsSeen = now;
                if (++pauses > PAUSES_MAX
                        || closed.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS)) {
                    return false;
                }
            }
            return closed.getCount() > 0;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void deleteDirectory() throws IOException {
        if (Files.exists(directory)) {
            PathUtils.deleteDirectory(directory);
        }
    }

    /** Waits until the second server has stopped, and its directory is deleted. */
    @Override
    public void close() {
        closed.countDown();
        Waits.until(thread::join);
    }
}
