package io.culver.node.feature.bucket;

import static io.culver.node.feature.bucket.ModelMail.ACCOUNT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.node.feature.bucket.domain.Schedule;
import io.culver.node.feature.bucket.move.LargeMail;
import io.culver.node.feature.bucket.read.ObjectReaders;
import io.culver.storage.bucket.BucketException;
import io.culver.storage.codec.SealingKeys;
import io.culver.testkit.bucket.ObjectFault;
import io.micrometer.core.instrument.Gauge;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Large mail moves within a day, and its rows go after the check. */
class EarlyMovesTest extends MovingNode {
    private static final int LARGE = 140_000;

    EarlyMovesTest() {
        large = Optional.of(new DataSize(128 * 1024));
        node = node(SealingKeys.none(), first);
    }

    /** Stores a message as a node with a bucket does. */
    @CanIgnoreReturnValue
    private EmailId deliver(int size) {
        var notes = new LargeMail(node);
        EmailId email =
                mail.add(
                        new ObjectReaders(node, notes::note).store(),
                        new byte[size],
                        clock.instant());
        notes.store();
        return email;
    }

    @Test
    void theLargeMessagesOfADayShareAParcelAndTheOthersFollowLater() {
        pass(2);
        var _ = List.of(deliver(LARGE), deliver(100), deliver(LARGE));

        pass(1);
        assertEquals(1, parcels(first).size());
        assertEquals(0, moved(), "not checked yet");
        pass(1);
        assertEquals(2, moved());
        assertReadable();
        pass(28);
        assertEquals(3, moved());
        assertReadable();
    }

    @Test
    void smallMailBringsNoVisit() {
        pass(2);
        Schedule before = node.records().schedule(ACCOUNT);
        deliver(100_000);
        pass(3);
        assertEquals(before, node.records().schedule(ACCOUNT));
    }

    @Test
    void mailThatArrivesDuringAVisitIsNotMissed() {
        pass(2);
        clock.advance(DAY.multipliedBy(7));
        mail.afterAges =
                () -> {
                    mail.afterAges = () -> {};
                    deliver(LARGE);
                };
        pass(3);
        assertEquals(1, moved());
    }

    @Test
    void mailOfANodeThatDiedMovesAtTheWeeklyVisit() {
        pass(2);
        add(1, LARGE);
        pass(9);
        assertEquals(1, moved());
    }

    @Test
    void aBucketThatIsAwayForAWeekOnlyDelaysIt() {
        pass(2);
        EmailId old = deliver(LARGE);
        pass(2);
        first.set(ObjectFault.AWAY, 1);
        for (int round = 0; round < 28; round++) {
            EmailId email = deliver(LARGE);
            assertThrows(BucketException.class, () -> pass(1));
            assertTrue(
                    ModelMail.read(
                                            new ObjectReaders(node, (_, _) -> {}).store().blobs(),
                                            email,
                                            blob(email))
                                    .size()
                            > LARGE);
        }
        assertEquals(MailError.UNAVAILABLE, refusal(old, blob(old)));
        assertEquals(
                1,
                node.meters().get("culver_objects_paused").gauges().stream()
                        .mapToDouble(Gauge::value)
                        .sum());

        first.heal();
        pass(2);
        assertEquals(29, moved());
        assertReadable();
    }
}
