package io.culver.mailbox.email;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.owner.KeptPast;
import io.culver.model.AccountId;
import io.culver.model.AccountUse;
import io.culver.model.Actor;
import io.culver.model.EmailId;
import io.culver.model.Flags;
import io.culver.model.MailboxId;
import io.culver.model.ThreadId;
import io.culver.model.email.EmailRow;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class AttachedEmailsTest {
    private static final AccountUse ADA = AccountUse.own(new AccountId(new UUID(1, 1)));
    private static final AccountUse BOB = AccountUse.own(new AccountId(new UUID(1, 2)));

    private long nanos;
    private final AttachedEmails attached =
            new AttachedEmails(
                    () -> nanos,
                    _ -> new KeptPast(Instant.EPOCH, Instant.EPOCH.plus(Duration.ofDays(5))));

    private void attach(AccountUse use, long id) {
        var row =
                new EmailRow(
                        new EmailId(id),
                        new ThreadId(1),
                        List.of(new MailboxId(1)),
                        Flags.NONE,
                        1,
                        0);
        assertEquals(List.of(row), attached.attach(use, List.of(row.id()), List.of(row)));
    }

    private boolean outlives(AccountUse use, long id) {
        return !attached.attach(use, List.of(new EmailId(id)), List.of()).isEmpty();
    }

    @Test
    void eachUseKeepsAnEmailLonger() {
        attach(ADA, 1);
        for (int use = 0; use < 2; use++) {
            nanos += AttachedEmails.AGE.toNanos() - 1;
            assertTrue(outlives(ADA, 1));
        }
        nanos += AttachedEmails.AGE.toNanos();
        assertFalse(outlives(ADA, 1));
    }

    @Test
    void onlyTheOwnerGetsWhatTheyHaveAttached() {
        var guest = new AccountUse(ADA.account(), new Actor.Guest(BOB.account()));
        attach(ADA, 1);
        attach(guest, 2);
        assertFalse(outlives(guest, 1));
        assertFalse(outlives(BOB, 1));
        assertFalse(outlives(ADA, 2));
    }

    @Test
    void remembersABoundedNumber() {
        long count = AttachedEmails.MOST + 10L;
        LongStream.rangeClosed(1, count).forEach(id -> attach(ADA, id));
        assertEquals(
                AttachedEmails.MOST,
                LongStream.rangeClosed(1, count).filter(id -> outlives(ADA, id)).count());
    }

    @Test
    void noUseKeepsAnEmailBeyondTheRetention() {
        attach(ADA, 1);
        for (int day = 1; day <= 6; day++) {
            nanos += AttachedEmails.AGE.toNanos() - 1;
            assertEquals(day <= 5, outlives(ADA, 1));
        }
    }
}
