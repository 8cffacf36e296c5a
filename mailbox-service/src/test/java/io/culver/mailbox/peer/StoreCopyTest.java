package io.culver.mailbox.peer;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.Registry;
import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.model.Octets;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import org.junit.jupiter.api.Test;

class StoreCopyTest {
    private final Registry registry = MemoryAccountStore.open().registry();

    private StoreCopy atAnotherNode() {
        return new StoreCopy(registry, Clock.systemUTC());
    }

    @Test
    void allNodesOpenAtOnce() {
        atAnotherNode().mark();
        StoreCopy copy = atAnotherNode();
        assertTrue(copy.isClosed());

        atAnotherNode().declareOriginal();

        assertFalse(copy.isClosed());
    }

    @Test
    void aBackupOfARehearsalIsClosedAgain() {
        atAnotherNode().mark();
        atAnotherNode().openForRehearsal();
        atAnotherNode().mark();

        assertTrue(atAnotherNode().isClosed());
    }

    @Test
    void aCopyThatAnEarlierReleaseHasRestoredStaysOpen() {
        atAnotherNode().mark();
        atAnotherNode().declareOriginal();
        byte[] since = "2026-11-01T00:00:00Z".getBytes(StandardCharsets.US_ASCII);
        registry.add(new Registry.Row("store", "copy", Octets.wrap(since)));

        assertTrue(atAnotherNode().since().isPresent());
        assertFalse(atAnotherNode().isClosed());
    }
}
