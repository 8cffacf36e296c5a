package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.storage.UnreachableStoreException;
import io.culver.storage.UnusableStoreException;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.ConnectException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which failures to open a store are waited for. */
class StoreWaitTest {
    private final AtomicInteger tries = new AtomicInteger();

    @Test
    void opensTheStoreOnceItAnswers() {
        var unreachable = new UnreachableStoreException("off", new ConnectException());
        try (Store _ = StoreWait.open(() -> openAfter(unreachable))) {
            assertEquals(2, tries.get());
        }
    }

    @Test
    void failsAtOnceWithWrongSettings() {
        assertThrows(
                UnusableStoreException.class,
                () ->
                        StoreWait.open(
                                () -> openAfter(new UnusableStoreException("wrong password"))));
        assertEquals(1, tries.get());
    }

    @Test
    @Tag("slow")
    void repeatsFirstReadsAndKeepsTheGaugesOfTheLastAttempt() {
        var meters = new SimpleMeterRegistry();
        Gauge.builder("earlier", () -> 7).register(meters);
        Supplier<Store> create =
                () -> {
                    int attempt = tries.get() + 1;
                    Gauge.builder("attempt", () -> attempt).register(meters);
                    return openAfter(new MailException(MailError.UNAVAILABLE, "slow"));
                };
        try (Store _ = StoreWait.read(meters, create)) {
            assertEquals(2, meters.get("attempt").gauge().value());
            assertEquals(7, meters.get("earlier").gauge().value());
        }
    }

    @Test
    void failsAtOnceIfAReadIsRefused() {
        var refusal = new MailException(MailError.CANNOT, "refused");
        assertThrows(
                MailException.class,
                () -> StoreWait.read(new SimpleMeterRegistry(), () -> openAfter(refusal)));
    }

    private Store openAfter(RuntimeException failure) {
        if (tries.getAndIncrement() == 0) {
            throw failure;
        }
        return MemoryStore.open();
    }
}
