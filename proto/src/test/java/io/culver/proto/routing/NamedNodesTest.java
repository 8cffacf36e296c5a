package io.culver.proto.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.AccountId;
import io.grpc.Channel;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Routing by the names that nodes report. */
class NamedNodesTest {
    private static final List<AccountId> ACCOUNTS =
            IntStream.range(0, 50).mapToObj(it -> new AccountId(new UUID(0, it))).toList();

    private final TestNodes servers = new TestNodes();
    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
    private final InstantSource clock = () -> Objects.requireNonNull(now.get());
    private final String unique = UUID.randomUUID().toString();
    private final String first = "first-" + unique;
    private final String second = "second-" + unique;
    private final String third = "third-" + unique;
    private final Map<String, String> names = new HashMap<>();

    @AfterEach
    void stop() {
        servers.close();
    }

    @Test
    void aNodeGetsItsAccountsAgainAtAnotherAddress() throws IOException, InterruptedException {
        names.putAll(Map.of(first, "search-0", second, "search-1", third, "search-1"));
        servers.start(first);
        servers.start(second);
        NamedNodes named = NamedNodes.of(servers.to(first, second, third), this::name, clock);
        eventually(() -> named.names().size() == 2);
        List<String> before = receivers(named);
        assertEquals(Set.of("search-0", "search-1"), new HashSet<>(before));
        assertTrue(named.isSettling());
        now.set(Instant.EPOCH.plus(NamedNodes.SETTLING));
        assertFalse(named.isSettling());

        servers.stop(second);
        eventually(() -> named.names().size() == 1);
        assertTrue(named.isSettling());
        assertEquals(Set.of("search-0"), new HashSet<>(receivers(named)));

        servers.start(third);
        eventually(() -> {
            servers.reconnect();
            return named.names().size() == 2;
        });
        assertEquals(before, receivers(named));
    }

    @Test
    void nodesWithoutNamesKeepTheirAccounts() throws IOException {
        servers.start(first);
        servers.start(second);
        Nodes plain = servers.to(first, second);
        NamedNodes named = NamedNodes.of(plain, this::name, clock);
        eventually(() -> plain.ring().ready().size() == 2);
        for (AccountId account : ACCOUNTS) {
            assertEquals(servers.ask(plain, account), servers.ask(named.nodes(), account));
        }
        assertFalse(named.isSettling());
    }

    private static void eventually(BooleanSupplier condition) {
        long end = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() < end, "it did not happen");
            LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
        }
    }

    private String name(Channel node) {
        var probe = new AccountId(UUID.randomUUID());
        servers.ask(node, probe);
        return names.getOrDefault(servers.receiverOf(probe), "");
    }

    private List<String> receivers(NamedNodes named) {
        return ACCOUNTS.stream()
                .map(it -> names.getOrDefault(servers.ask(named.nodes(), it), "no node"))
                .toList();
    }
}
