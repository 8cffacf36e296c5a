package io.culver.house;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.culver.runtime.Parallel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Timer;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionService;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** STYLE.md §7: how work gets to another thread, and where futures may be chained. */
@Tag("slow")
class ThreadsTest {
    /**
     * The code that writes to the store. {@code transfer} does so only by gRPC, where the
     * connection has the permit, whichever thread calls ({@code OwnService}).
     */
    private static final Pattern WRITING =
            Pattern.compile("io\\.culver\\.(runtime|storage|accounts|mailbox|node)\\..*");

    /** The classes that do without {@code Parallel}, by their reason. */
    private static final Map<String, List<String>> OWN_THREADS =
            Map.of(
                    "is the one way",
                    List.of("Parallel"),
                    "has long-lived workers, which belong to no call",
                    List.of("Rounds", "Senders", "ResidentAccounts"),
                    "makes the permit of a task, or of the requests in one commit",
                    List.of("Run", "CommitQueue"),
                    "works for the store itself, after the permit was asked or without a write",
                    List.of(
                            "Connector",
                            "ContactPoints",
                            "DamagedFiles",
                            "DiskCleaner",
                            "NodeProbes",
                            "Reopening",
                            "RocksGuard",
                            "SlowCluster",
                            "UnsupportedNodes",
                            "WriteQueue"),
                    "only hashes, or feeds a program, on platform threads",
                    List.of("HashingPool", "LearningCommand"),
                    "wraps the executor of its caller",
                    List.of("Workload"),
                    "calls an executor that gives the calling thread a work slot",
                    List.of("Feed", "LessonTurns", "NodeJobs"));

    /** The adapters of asynchronous libraries, and the tools. */
    private static final Pattern ADAPTERS =
            Pattern.compile(
                    ".*\\.(cassandra|embedded|netty|oidc|kubernetes|perf|testkit|faults)\\..*");

    private static final Map<String, List<String>> OWN_FUTURES =
            Map.of(
                    "adapts gRPC or Micronaut's health checks",
                    List.of("NamedNodes", "Readiness", "Reconnection", "VirtualThreadsIndicator"),
                    "waits for the end of a process",
                    List.of("TemporaryCassandra"),
                    "runs Lucene's work on its bounded pools, or waits for it",
                    List.of(
                            "Cancellation",
                            "CopyReader",
                            "IndexPurge",
                            "IndexRenewal",
                            "LogFollower",
                            "LuceneThreads",
                            "RecentReader",
                            "RenewalPass",
                            "VerifyIndex"));

    /** A thread without a {@code WritePermit} may write anything, at any time. ADR 0099 */
    @Test
    void codeThatWritesChangesThreadsOnlyByParallel() {
        assertOnly(
                OWN_THREADS,
                it ->
                        WRITING.matcher(it.getName()).matches()
                                && it.getAccessesFromSelf().stream()
                                        .anyMatch(ThreadsTest::changesThreads));
    }

    @Test
    void futuresAreChainedOnlyInAdapters() {
        assertOnly(
                OWN_FUTURES,
                it ->
                        !ADAPTERS.matcher(it.getName()).matches()
                                && it.getDirectDependenciesFromSelf().stream()
                                        .anyMatch(used -> isAsynchronous(used.getTargetClass())));
    }

    @Test
    void seesEachWayToChangeThreads() {
        JavaClass ways = new ClassFileImporter().importClass(Ways.class);

        assertEquals(
                ways.getMethods().stream().map(it -> it.getName()).collect(Collectors.toSet()),
                ways.getAccessesFromSelf().stream()
                        .filter(ThreadsTest::changesThreads)
                        .map(it -> it.getOrigin().getName())
                        .collect(Collectors.toSet()));
    }

    private static boolean changesThreads(JavaAccess<?> access) {
        JavaClass owner = access.getTargetOwner();
        String name = access.getName();
        if (owner.isAssignableTo(Executor.class) || owner.isAssignableTo(CompletionService.class)) {
            return name.matches("execute|submit|invoke.*|schedule.*");
        }
        if (owner.isAssignableTo(Thread.class) || owner.isAssignableTo(Thread.Builder.class)) {
            return name.startsWith("start");
        }
        if (owner.isAssignableTo(CompletionStage.class)) {
            return name.matches("then.*|when.*|handle.*|exceptionally.*|.*Async");
        }
        return (owner.isEquivalentTo(Gatherers.class) && name.equals("mapConcurrent"))
                || (owner.getPackageName().equals("java.util.stream") && name.equals("parallel"))
                || (owner.isAssignableTo(ForkJoinTask.class) && name.matches("fork|invokeAll"))
                || (owner.isAssignableTo(Timer.class) && name.startsWith("schedule"))
                || (owner.isEquivalentTo(Parallel.class) && name.equals("later"))
                || name.equals("parallelStream");
    }

    private static boolean isAsynchronous(JavaClass type) {
        return type.isAssignableTo(CompletionStage.class)
                || type.getName().matches("(org\\.reactivestreams|reactor)\\..*");
    }

    /** Also fails for an exception that is no longer needed. */
    private static void assertOnly(Map<String, List<String>> allowed, Predicate<JavaClass> does) {
        Set<String> unneeded = new TreeSet<>();
        allowed.values().forEach(unneeded::addAll);
        Set<String> forbidden =
                ProjectClasses.ALL.stream()
                        .filter(does)
                        .map(it -> it.getName().replaceAll(".*\\.|\\$.*", ""))
                        .collect(Collectors.toCollection(TreeSet::new));
        unneeded.removeIf(forbidden::remove);
        assertEquals(
                "forbidden: [], no longer an exception: []",
                "forbidden: " + forbidden + ", no longer an exception: " + unneeded);
    }

    /** Each method is one way that the rule must see. */
    interface Ways {
        default void execute(Executor threads, Runnable work) {
            threads.execute(work);
        }

        default Consumer<Runnable> reference(Executor threads) {
            return threads::execute;
        }

        default void submit(ExecutorService threads, Runnable work) {
            var _ = threads.submit(work);
        }

        default void invokeAll(ExecutorService threads) throws InterruptedException {
            var _ = threads.invokeAll(List.of());
        }

        default void schedule(ScheduledExecutorService threads, Runnable work) {
            var _ = threads.schedule(work, 1, TimeUnit.SECONDS);
        }

        default void later(ScheduledExecutorService timer, Runnable work) {
            Parallel.later(timer, Duration.ZERO, work);
        }

        default void async(Runnable work) {
            var _ = CompletableFuture.runAsync(work);
        }

        default void virtual(Runnable work) {
            Thread.startVirtualThread(work);
        }

        default void built(Runnable work) {
            Thread.ofPlatform().start(work);
        }

        default void started(Thread thread) {
            thread.start();
        }

        default List<Integer> gathered(List<String> values) {
            return values.stream().gather(Gatherers.mapConcurrent(2, String::length)).toList();
        }

        default List<String> parallel(List<String> values) {
            return values.stream().parallel().toList();
        }

        default List<String> parallelStream(List<String> values) {
            return values.parallelStream().toList();
        }
    }
}
