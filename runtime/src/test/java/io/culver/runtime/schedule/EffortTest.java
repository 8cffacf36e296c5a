package io.culver.runtime.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.AccountId;
import io.culver.model.Computing;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.runtime.Parallel;
import io.culver.runtime.RequestContext;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** When a request gives way, and what it is charged. Only the work advances the clock. */
class EffortTest {
    private static final AccountId ADA = new AccountId(new UUID(0, 1));
    private static final AccountId BOB = new AccountId(new UUID(0, 2));
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final AtomicLong now = new AtomicLong();
    private final AtomicInteger pauses = new AtomicInteger();
    private volatile boolean isCoreWanted = true;
    private volatile boolean isGone;
    private final Scheduler scheduler =
            new Scheduler(2, now::get, now::get, () -> isCoreWanted, _ -> pause());

    private void pause() {
        pauses.incrementAndGet();
        now.addAndGet(Effort.GAP.toNanos() / 2);
    }

    private void request(AccountId user, Runnable work) {
        var effort = new Effort(scheduler, user, () -> isGone);
        Parallel.forEach(1, List.of(work), effort::run);
    }

    private void read(Duration most, Runnable work) {
        request(ADA, () -> Effort.read(most, RequestContext.returningTrue(work)));
    }

    private void compute(Duration time) {
        Computing.giveWay();
        for (long step = 0; step < time.toMillis() * 10; step++) {
            now.addAndGet(100_000);
            Computing.giveWay();
        }
    }

    private void waitForClient(int times) {
        Computing.giveWay();
        for (int i = 0; i < times; i++) {
            now.addAndGet(Effort.GAP.toNanos() + 1);
            Computing.giveWay();
        }
    }

    private static Duration debt() {
        return Duration.ofNanos(Effort.current().orElseThrow().share().debt());
    }

    @Test
    void aShortRequestNeverGivesWay() {
        request(
                ADA,
                () -> {
                    compute(Effort.SLICE.minusMillis(1));
                    waitForClient(Effort.GAPS - 1);
                });

        assertEquals(0, pauses.get());
    }

    @Test
    void aLongRequestGivesWayAfterEachSliceAndItsPausesAreNoComputing() {
        request(ADA, () -> compute(Effort.SLICE.multipliedBy(30)));

        assertEquals(30, pauses.get());
        assertEquals(Effort.GAP.multipliedBy(15), scheduler.delayed());
    }

    @Test
    void aDesktopIsNotSlowedByItsUsersSlowPhoneAndALightNeighbour() {
        isCoreWanted = false;
        Runnable desktop =
                () -> {
                    request(BOB, () -> {});
                    compute(SECOND);
                };

        request(
                ADA,
                () -> {
                    compute(SECOND);
                    waitForClient(100);
                    request(ADA, desktop);
                });

        assertEquals(0, pauses.get());
    }

    @Test
    void waitsAreNotChargedButManyOfThemEndASlice() {
        read(
                Effort.SLICE,
                () -> {
                    waitForClient(1000 * Effort.GAPS);
                    assertEquals(Duration.ZERO, debt());
                });

        assertEquals(1000, pauses.get());
    }

    @Test
    void anAccountEarnsAnEighthOfTheCoresAndItsDebtIsBounded() {
        isCoreWanted = false;
        request(
                ADA,
                () -> {
                    compute(Share.BURST);
                    assertEquals(Duration.ZERO, debt());
                    compute(Share.BURST);
                    assertEquals(40, (double) debt().toMillis(), 10);
                    compute(SECOND.multipliedBy(10));
                    now.addAndGet(Share.LONGEST_DEBT.plusMillis(10).toNanos());
                    assertEquals(Duration.ZERO, debt());
                });
    }

    @Test
    void threadsThatHelpGiveWayOnTheBudgetOfTheirUser() {
        request(
                ADA,
                () -> {
                    assertEquals(Duration.ZERO, debt());
                    Parallel.forEach(1, List.of(SECOND), this::compute);
                    assertTrue(debt().isPositive());
                });

        assertEquals(SECOND.dividedBy(Effort.SLICE), pauses.get());
    }

    @Test
    void aReadEndsWithItsClientAndAChangeDoesNot() {
        isGone = true;
        request(ADA, () -> compute(SECOND));

        assertEndsAsUnavailable(() -> compute(SECOND));
    }

    @Test
    void threadsThatHelpAReadEndWithItsClient() {
        isGone = true;

        assertEndsAsUnavailable(() -> Parallel.forEach(1, List.of(SECOND), this::compute));
        assertEndsAsUnavailable(() ->
                Stream.of(RequestContext.returningTrue(() -> compute(SECOND)))
                        .gather(Parallel.mapping(1, it -> it.get()))
                        .forEach(it -> assertTrue(it)));
    }

    @Test
    void aReadEndsWhenItsThreadIsInterrupted() {
        assertEndsAsUnavailable(() -> {
            Thread.currentThread().interrupt();
            compute(SECOND);
        });
    }

    @Test
    void aThreadOfTheNetworkNeverPauses() {
        new Effort(scheduler, ADA, () -> false).run(() -> compute(SECOND));

        assertEquals(0, pauses.get());
    }

    private void assertEndsAsUnavailable(Runnable work) {
        var ended = assertThrows(MailException.class, () -> read(Effort.UNLIMITED, work));
        assertEquals(MailError.UNAVAILABLE, ended.error());
    }

    @Test
    void aReadIsRefusedAtItsBound() {
        Runnable work = () -> compute(Duration.ofSeconds(6));

        var refusal = assertThrows(MailException.class, () -> read(Duration.ofSeconds(5), work));

        assertEquals(
                "The request needs more than 5 seconds of computing: split it",
                refusal.getMessage());
    }
}
