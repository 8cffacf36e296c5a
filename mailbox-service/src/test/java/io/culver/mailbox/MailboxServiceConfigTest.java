package io.culver.mailbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The share of the heap for accounts. */
class MailboxServiceConfigTest {
    @Test
    void givesAccountsTheirShareOfTheHeap() {
        double share = (double) MailboxServiceConfig.heapShare(40).octets();
        assertEquals(0.4, share / (double) Runtime.getRuntime().maxMemory(), 0.001);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 51})
    void refusesAShareThatLeavesNoRoom(int percent) {
        var refusal =
                assertThrows(
                        IllegalArgumentException.class,
                        () -> MailboxServiceConfig.heapShare(percent));
        assertEquals("account-heap-percent must be 1 to 50, not " + percent, refusal.getMessage());
    }
}
