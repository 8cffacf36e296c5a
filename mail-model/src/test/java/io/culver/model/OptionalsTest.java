package io.culver.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class OptionalsTest {
    private final MailException refusal = new MailException(MailError.LIMIT, "Too many");

    @Test
    void hasOnlyValuesThatCanBeBuilt() {
        assertEquals(Optional.of(new Uid(1)), Optionals.ifValid(() -> new Uid(1)));
        assertEquals(Optional.empty(), Optionals.ifValid(() -> new Uid(0)));
    }

    @Test
    void isAbsentAfterAnExpectedRefusal() {
        assertEquals(Optional.of("done"), Optionals.unless(MailError.LIMIT, () -> "done"));
        assertEquals(Optional.empty(), Optionals.unless(MailError.LIMIT, this::refuse));
        assertEquals(
                Optional.empty(),
                Optionals.unless(MailError.CANNOT, MailError.LIMIT, this::refuse));
    }

    @Test
    void throwsAnyOtherRefusal() {
        assertSame(
                refusal,
                assertThrows(
                        MailException.class,
                        () -> Optionals.unless(MailError.CANNOT, this::refuse)));
        assertThrows(MailException.class, () -> Optionals.ifValid(this::refuse));
    }

    private String refuse() {
        throw refusal;
    }
}
