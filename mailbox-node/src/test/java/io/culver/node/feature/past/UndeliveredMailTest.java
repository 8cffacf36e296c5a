package io.culver.node.feature.past;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.CoreSections;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.model.Undelivered;
import io.culver.testkit.ManualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class UndeliveredMailTest {
    private static final AccountId ACCOUNT = PastRig.ACCOUNT;

    private final ManualClock clock = new ManualClock();
    private final Registry registry = MemoryStore.open().accounts().registry();
    private final UndeliveredMail mail =
            new UndeliveredMail(registry, _ -> Duration.ofDays(14), clock);

    private void add(String from, String subject) {
        mail.add(ACCOUNT, new Undelivered(Undelivered.Reason.DISCARDED, from, subject, subject));
    }

    private int count() {
        return mail.find(ACCOUNT, _ -> true).messages().size();
    }

    @Test
    void aFloodFillsOnlyItsOwnDayAndAllExpires() {
        add("friend", "<1@a>");
        add("friend", "<1@a>");
        clock.advance(Duration.ofDays(1));
        IntStream.range(0, 50).forEach(it -> add("loop", "again " + it));
        assertEquals(1 + UndeliveredMail.OF_SENDER, count());
        String escaped = "\u0001".repeat(5_000);
        IntStream.range(0, 150).forEach(it -> add(it + escaped, escaped));
        assertEquals(1 + UndeliveredMail.OF_DAY, count());
        assertTrue(mail.find(ACCOUNT, _ -> false).incomplete());
        assertEquals(1, mail.withId(ACCOUNT, "1@a").size());

        clock.advance(Duration.ofDays(13).plusHours(1));
        mail.sweep(UndeliveredMail.sliceOf(ACCOUNT));
        assertEquals(UndeliveredMail.OF_DAY, count());
        clock.advance(Duration.ofDays(2));
        mail.sweep(UndeliveredMail.sliceOf(ACCOUNT));
        List<String> left = new ArrayList<>();
        DirectorySlice.ALL.forEach(
                slice -> registry.forEach(slice, slice, it -> left.add(it.section())));
        assertEquals(List.of(), left);
    }

    @Test
    void aHoldKeepsExpiredDaysOutOfSight() {
        var hold =
                new Registry.Row(
                        CoreSections.HOLD.of(ACCOUNT).text(),
                        ACCOUNT.toString(),
                        Octets.wrap(new byte[1]));
        assertTrue(registry.add(hold));
        add("shop", "offer");
        clock.advance(Duration.ofDays(20));
        mail.sweep(UndeliveredMail.sliceOf(ACCOUNT));
        mail.sweep(UndeliveredMail.sliceOf(ACCOUNT));
        assertEquals(1, UndeliveredMail.stored(registry, ACCOUNT).count());
        assertEquals(
                List.of(),
                new UndeliveredMail(registry, _ -> Duration.ofDays(60), clock)
                        .find(ACCOUNT, _ -> true)
                        .messages());
        assertTrue(registry.delete(hold));
        mail.sweep(UndeliveredMail.sliceOf(ACCOUNT));
        assertEquals(0, UndeliveredMail.stored(registry, ACCOUNT).count());
    }
}
