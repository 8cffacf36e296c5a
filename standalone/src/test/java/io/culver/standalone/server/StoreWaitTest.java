package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.storage.UnreachableStoreException;
import io.culver.storage.UnusableStoreException;
import java.net.ConnectException;
import java.util.concurrent.atomic.AtomicInteger;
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

    private Store openAfter(UnusableStoreException failure) {
        if (tries.getAndIncrement() == 0) {
            throw failure;
        }
        return MemoryStore.open();
    }
}
