package io.culver.runtime.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** On two cores, with a clock that only the work advances. */
class EffortTest {
    private static final AccountId GREEDY = new AccountId(new UUID(0, 1));
    private static final AccountId OTHER = new AccountId(new UUID(0, 2));
    private static final long LEAST = ProcessorShares.LEAST_PAUSE.toNanos();

    private final List<Long> pauses = new ArrayList<>();
    private long now;
    private boolean isGone;
    private final ProcessorShares shares = new ProcessorShares(2, () -> now, this::pause);

    private void pause(long nanos) {
        pauses.add(nanos);
        now += nanos;
    }

    private void request(AccountId user, Runnable work) {
        new Effort(shares, () -> isGone, Runnable::run)
                .run(() -> {
                    Effort.chargeTo(user);
                    Effort.awaitTurn();
                    work.run();
                });
    }

    private void compute(Duration time) {
        Effort.giveWay();
        for (long step = 0; step < time.toMillis() * 10; step++) {
            now += 100_000;
            Effort.giveWay();
        }
    }

    /** Runs the work as a second long request of the greedy user. */
    private void besideALongRequest(Runnable work) {
        request(OTHER, () -> {});
        request(
                GREEDY,
                () -> {
                    compute(Effort.SLICE);
                    request(GREEDY, work);
                });
    }

    @Test
    void aShortRequestNeverWaits() {
        request(GREEDY, () -> compute(Effort.SLICE.minusMillis(1)));

        assertEquals(List.of(), pauses);
    }

    @Test
    void aLongRequestGivesWayButIsNotSlowedWhileItIsTheOnlyOneOfItsUser() {
        request(OTHER, () -> {});
        request(GREEDY, () -> compute(Effort.SLICE.multipliedBy(3)));

        assertEquals(List.of(LEAST, LEAST, LEAST), pauses);
    }

    @Test
    void waitsForTheStoreHardlyCount() {
        request(
                GREEDY,
                () -> {
                    Effort.giveWay();
                    now += Duration.ofHours(1).toNanos();
                    Effort.giveWay();
                });

        assertEquals(List.of(), pauses);
    }

    @Test
    void severalLongRequestsGetAnEighthOfTheCoresWhileOthersAreActive() {
        besideALongRequest(() -> compute(Duration.ofMillis(200)));

        assertEquals(800, now / 1e6, 20);
    }

    @Test
    void theyGetAllOnceNobodyElseIsActive() {
        besideALongRequest(() -> {
            now += ProcessorShares.OTHERS_ACTIVE.toNanos();
            compute(Duration.ofMillis(200));
        });

        assertEquals(Duration.ZERO, shares.delayed());
    }

    @Test
    void aFurtherRequestDoesNotBeginBehindManySlicesOfItsUser() {
        List<ProcessorShares.Share> running =
                Stream.generate(() -> shares.join(GREEDY)).limit(10).toList();
        request(OTHER, () -> {});
        running.forEach(it -> {
            var _ = it.delayAfter(Effort.SLICE.toNanos());
        });

        request(OTHER, () -> assertEquals(List.of(), pauses));
        request(GREEDY, () -> assertNotEquals(List.of(), pauses));
    }

    @Test
    void aReadEndsWithItsClientAndAChangeDoesNot() {
        isGone = true;
        request(GREEDY, () -> compute(Duration.ofSeconds(1)));

        MailException ended =
                assertThrows(
                        MailException.class,
                        () -> request(GREEDY, () -> Effort.read(() -> compute(Effort.SLICE))));
        assertEquals(MailError.UNAVAILABLE, ended.error());
    }

    @Test
    void aReadIsRefusedAtItsBound() {
        Supplier<Boolean> work =
                () -> {
                    compute(Duration.ofSeconds(6));
                    return true;
                };

        MailException refusal =
                assertThrows(
                        MailException.class,
                        () -> request(GREEDY, () -> Effort.read(Duration.ofSeconds(5), work)));
        assertEquals(
                "The request needs more than 5 seconds of computing: split it",
                refusal.getMessage());
    }
}
