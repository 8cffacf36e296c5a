package io.culver.imap.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.imap.limits.FrontendLimits;
import io.culver.model.Cause;
import io.culver.model.MailException;
import io.culver.runtime.schedule.Effort;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class IndexWaitTest {
    private int calls;

    private Supplier<String> refused(Cause cause) {
        return () -> {
            calls++;
            throw cause.refusal();
        };
    }

    @Test
    void onlyTheFirstCallTakesATurn() {
        assertEquals("found", IndexWait.of(refused(Cause.INDEX_NOT_READY), () -> "found"));
        assertEquals(1, calls);
    }

    @Test
    void givesUpAtItsBound() {
        assertThrows(MailException.class, () -> IndexWait.of(refused(Cause.INDEX_NOT_READY)));
        assertEquals(FrontendLimits.INDEX_WAITS, calls);
    }

    @Test
    void repeatsNoOtherRefusal() {
        assertThrows(MailException.class, () -> IndexWait.of(refused(Cause.MISSING_KEY)));
        assertEquals(1, calls);
    }

    @Test
    void endsWhenTheClientHasGone() {
        Effort request = Effort.of(() -> calls == 3);
        assertThrows(
                MailException.class,
                () -> request.get(() -> IndexWait.of(refused(Cause.INDEX_NOT_READY))));
        assertEquals(3, calls);
    }
}
