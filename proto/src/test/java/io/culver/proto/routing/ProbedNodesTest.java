package io.culver.proto.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Neighbour;
import io.culver.model.OpId;
import io.culver.model.Reason;
import io.culver.proto.GrpcErrors;
import io.culver.proto.client.Backoff;
import io.culver.proto.client.Calls;
import io.culver.proto.search.v1.AdvanceRequest;
import io.culver.proto.search.v1.AdvanceResponse;
import io.culver.proto.search.v1.SearchGrpc;
import io.culver.proto.server.Unary;
import io.culver.runtime.probe.Latency;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A caller with two nodes that answer probes, and refuse calls as a test wants. */
@Tag("slow")
@Timeout(120)
class ProbedNodesTest {
    private static final AccountId ACCOUNT = new AccountId(new UUID(1, 2));

    private final TestNodes nodes = new TestNodes();
    private final Map<String, ProbeService> probes = new HashMap<>();
    private final Map<String, MailException> refusals = new ConcurrentHashMap<>();
    private final Set<String> hanging = ConcurrentHashMap.newKeySet();
    private final List<String> called = new CopyOnWriteArrayList<>();
    private final Semaphore ticks = new Semaphore(0);
    private final Calls calls =
            new Calls(
                    () -> new OpId(UUID.randomUUID()),
                    new Backoff(_ -> {}, new Random(1), () -> {}));
    private Nodes caller;
    private String own;
    private String other;

    private void start(String name) throws IOException {
        var answers = new ProbeService(InstantSource.system());
        answers.tick(Optional.of(Latency.NONE));
        probes.put(name, answers);
        var search =
                new SearchGrpc.SearchImplBase() {
                    @Override
                    public void advance(
                            AdvanceRequest request, StreamObserver<AdvanceResponse> response) {
                        called.add(name);
                        if (refusals.containsKey(name)) {
                            response.onError(GrpcErrors.toStatus(refusals.get(name)));
                        } else {
                            Unary.answer(response, AdvanceResponse.getDefaultInstance());
                        }
                    }
                };
        Executor threads =
                task -> {
                    if (!hanging.contains(name)) {
                        task.run();
                    }
                };
        nodes.start(name, search, () -> answers.definition(threads));
    }

    private static Ring probedRing(InProcessChannelBuilder builder) {
        Ring ring = Nodes.ring(builder);
        ring.probeWith(InstantSource.system());
        return ring;
    }

    private void await(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            ticks.acquire();
        }
    }

    private boolean allReport(Predicate<NodeCondition> wanted) {
        return caller.ring().conditions().values().stream().filter(wanted).count() == 2;
    }

    @BeforeEach
    void connect() throws IOException, InterruptedException {
        List<String> names = List.of("a-" + UUID.randomUUID(), "b-" + UUID.randomUUID());
        for (String name : names) {
            start(name);
        }
        caller = nodes.to(ProbedNodesTest::probedRing, names.getFirst(), names.getLast());
        caller.ring().listenToProbes(ticks::release);
        await(() -> allReport(it -> it.store().isPresent()));
        own = caller.ring().nodeOf(ACCOUNT).orElseThrow();
        other = names.get(1 - names.indexOf(own));
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private void call() {
        calls.read(() ->
                SearchGrpc.newBlockingStub(caller.of(ACCOUNT))
                        .advance(AdvanceRequest.getDefaultInstance()));
    }

    @Test
    void aCallThatFailsForTheStoreIsRepeatedAtTheNextNode() {
        refusals.put(own, Neighbour.STORE.failure());
        call();
        assertEquals(List.of(own, other), called);
    }

    @Test
    void noOtherRefusalIsRepeatedElsewhere() {
        List<MailException> all =
                List.of(
                        new MailException(
                                MailError.UNAVAILABLE,
                                Reason.NONE,
                                "The server is busy",
                                Duration.ofSeconds(1)),
                        Cause.TOO_MANY_LOGINS.refusal(),
                        new MailException(MailError.AUTHENTICATION_FAILED, "wrong password"));
        for (MailException refusal : all) {
            refusals.put(own, refusal);
            assertThrows(MailException.class, this::call);
        }
        assertEquals(Set.of(own), Set.copyOf(called));
    }

    @Test
    void noCallIsRepeatedElsewhereIfTheStoreIsSlowThereToo() throws InterruptedException {
        probes.values().forEach(it -> it.tick(Optional.of(new Latency(Duration.ofSeconds(2), 0))));
        await(() -> allReport(it -> it.storeDelay().isPositive()));
        refusals.put(own, Neighbour.STORE.failure());
        assertThrows(MailException.class, this::call);
        assertEquals(Set.of(own), Set.copyOf(called));
    }

    @Test
    void aSecondRequestGoesToTheNextNode() {
        nodes.ask(caller.secondOf(ACCOUNT), ACCOUNT);
        assertEquals(List.of(other), called);
    }

    @Test
    void aNodeKeepsItsSlowSecondsWhenItLosesItsConnection()
            throws IOException, InterruptedException {
        hanging.add(own);
        await(() -> slowSeconds() >= 3);
        nodes.stop(own);
        await(() -> !caller.ring().conditions().containsKey(own));
        hanging.clear();
        start(own);
        nodes.reconnect();
        await(() -> caller.ring().conditions().containsKey(own));
        assertTrue(slowSeconds() >= 3);
    }

    private int slowSeconds() {
        return Objects.requireNonNull(caller.ring().conditions().get(own)).latency().slowSeconds();
    }

    @Test
    void callersLearnWhenTheStoreOfANodeWasSlow() throws InterruptedException {
        var store = new Latency(Duration.ofMillis(3), 0b1101);
        probes.values().forEach(it -> it.tick(Optional.of(store)));
        await(() -> allReport(it -> it.storeDelay().isPositive()));
        assertTrue(allReport(it -> it.store().equals(Optional.of(store))));
    }

    @Test
    void aNodeWhoseThreadsHangIsPassedOverButStillCountsAsReady() throws InterruptedException {
        hanging.add(own);
        await(() -> caller.ring().routes().passedOver().equals(Set.of(own)));
        call();
        assertEquals(List.of(other), called);
        assertEquals(Set.of(own, other), caller.ring().ready());
        await(() ->
                Objects.requireNonNull(probes.get(other))
                        .callers()
                        .getFirst()
                        .avoided()
                        .equals(List.of(own)));
    }
}
