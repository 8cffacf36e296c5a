package io.culver.node.cut;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.AppendOutcome;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.NodeCatalogue;
import io.culver.node.feature.standby.Hook;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Counts the writes of one node, and lets a fault meet one of them. Thread-safe. */
final class Knife implements Hook {
    private static final Pattern READ =
            Pattern.compile(
                    ".*\\.(find|list|get|head|forEach|is|has|require|entries|outlinedHead|page|owners|keys|sessionEnds|lastOf|sortKeys|threads|slimMetas|shared|loadedRows|deletionDelay|keepsOctets|compresses|beginnings|withoutBuckets|uncached|needsBucket|inForce|equals|toString).*");
    private static final Map<String, Boolean> IS_READ = new ConcurrentHashMap<>();

    private final CountDownLatch woken = new CountDownLatch(1);
    private volatile Fault fault = Fault.REFUSED;
    private volatile Optional<String> struck = Optional.empty();
    private Predicate<String> counts = _ -> true;
    private int left;
    private String last = "";

    /** Counts from 1, and only writes with such names. */
    synchronized void aim(int write, Fault kind, Predicate<String> names) {
        left = write;
        fault = kind;
        counts = names;
    }

    synchronized void putAway() {
        left = 0;
    }

    /** The write that the fault has met. */
    Optional<String> struck() {
        return struck;
    }

    boolean hasKilled() {
        return struck.isPresent() && fault == Fault.DEAD;
    }

    /** Whether the node has hung while the clock of the scene advanced, and runs again. */
    boolean wasPaused() {
        return struck.isPresent() && fault == Fault.PAUSED && woken.getCount() == 0;
    }

    void wake() {
        woken.countDown();
    }

    /** Returns the fault that the call must report. Waits while the node hangs. */
    Optional<Fault> meet(String name, boolean isWrite) {
        boolean strikes = isWrite && strikes(name);
        if (struck.isPresent() && (fault == Fault.PAUSED || fault == Fault.OVERTAKEN)) {
            assertDoesNotThrow(() -> woken.await());
            return Optional.empty();
        }
        return strikes || hasKilled() ? Optional.of(fault) : Optional.empty();
    }

    /** Thousands of unused ids are deleted in a row. They count as one write. */
    private synchronized boolean strikes(String name) {
        boolean isRepeated =
                name.equals(last) && name.matches("BlobStore.delete|DELETE blob_chunk");
        last = name;
        if (left > 0 && !isRepeated && counts.test(name) && --left == 0) {
            struck = Optional.of(name);
            return true;
        }
        return false;
    }

    @Override
    public Optional<Object> around(
            String name, List<Object> arguments, Supplier<Optional<Object>> call) {
        String section =
                !arguments.isEmpty() && arguments.getFirst() instanceof Registry.Row row
                        ? " " + NodeCatalogue.ALL.require(row.section())
                        : "";
        Optional<Fault> met =
                meet(
                        name + section,
                        !IS_READ.computeIfAbsent(name, it -> READ.matcher(it).matches()));
        if (met.isEmpty()) {
            return call.get();
        }
        if (met.get() != Fault.UNKNOWN) {
            throw new MailException(MailError.UNAVAILABLE, "The store does not answer");
        }
        var _ = call.get();
        if (name.equals("AccountLog.append")) {
            return Optional.of(new AppendOutcome.Unknown());
        }
        throw new MailException(MailError.OUTCOME_UNKNOWN, "The store did not report the outcome");
    }
}
