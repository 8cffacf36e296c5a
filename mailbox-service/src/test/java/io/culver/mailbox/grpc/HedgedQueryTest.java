package io.culver.mailbox.grpc;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.search.TextSearch.Answer;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.runtime.probe.SecondRequests;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
@Timeout(60)
class HedgedQueryTest {
    private static final Answer OWN = answer(1);
    private static final Answer SCANNED = answer(2);
    private static final Answer OTHER = answer(3);

    private final SecondRequests budget = new SecondRequests();
    private final CountDownLatch released = new CountDownLatch(1);
    private final CountDownLatch cancelled = new CountDownLatch(1);

    private static Answer answer(long seq) {
        return new Answer(List.of(), new ModSeq(seq));
    }

    private Answer late() throws InterruptedException {
        try {
            released.await();
            return OWN;
        } catch (InterruptedException stopped) {
            cancelled.countDown();
            throw stopped;
        }
    }

    private Answer refusing() {
        released.countDown();
        throw new MailException(MailError.UNAVAILABLE, "Search index has no usable copy");
    }

    @Test
    void aScanAnswersForALateNodeWhoseCallIsThenCancelled() throws InterruptedException {
        assertEquals(
                SCANNED,
                new HedgedQuery(this::late, () -> Optional.of(SCANNED), () -> OTHER)
                        .run(budget, Duration.ZERO));
        cancelled.await();
    }

    @Test
    void theOtherNodeAnswersIfNoScanCan() {
        assertEquals(
                OTHER,
                new HedgedQuery(this::late, Optional::empty, () -> OTHER)
                        .run(budget, Duration.ZERO));
    }

    @Test
    void theLateNodeIsAwaitedIfNoSecondSourceAnswers() {
        assertEquals(
                OWN,
                new HedgedQuery(this::late, Optional::empty, this::refusing)
                        .run(budget, Duration.ZERO));
    }

    @Test
    void aLateNodeThatAnswersStopsTheScanAndNoOtherNodeIsAsked() throws InterruptedException {
        var scanner = new AtomicReference<Thread>();
        var isOtherAsked = new AtomicBoolean();
        Supplier<Optional<Answer>> endless =
                () -> {
                    scanner.set(Thread.currentThread());
                    released.countDown();
                    while (!Thread.currentThread().isInterrupted()) {
                        LockSupport.park();
                    }
                    return Optional.empty();
                };
        Callable<Answer> other = () -> isOtherAsked.getAndSet(true) ? OWN : OTHER;

        assertEquals(OWN, new HedgedQuery(this::late, endless, other).run(budget, Duration.ZERO));

        Objects.requireNonNull(scanner.get()).join();
        assertFalse(isOtherAsked.get());
        assertEquals(90, hedgesLeft(), "a useless hedge costs ten of the hundred");
    }

    @Test
    void theSecondSourceIsAwaitedIfTheLateNodeFails() {
        var node = new AtomicReference<Thread>();
        Callable<Answer> failing =
                () -> {
                    node.set(Thread.currentThread());
                    released.await();
                    return refusing();
                };
        Callable<Answer> afterTheFailure =
                () -> {
                    released.countDown();
                    eventually(() -> node.get() != null && !node.get().isAlive());
                    return OTHER;
                };

        assertEquals(
                OTHER,
                new HedgedQuery(failing, Optional::empty, afterTheFailure)
                        .run(budget, Duration.ZERO));
        assertEquals(99, hedgesLeft());
    }

    @Test
    void ifAllFailItFailsAsTheAccountsNode() {
        Callable<Answer> failing =
                () -> {
                    released.await();
                    throw new MailException(MailError.LIMIT, "Search takes too long");
                };
        var query = new HedgedQuery(failing, Optional::empty, this::refusing);

        var refusal = assertThrows(MailException.class, () -> query.run(budget, Duration.ZERO));

        assertEquals(MailError.LIMIT, refusal.error());
    }

    private long hedgesLeft() {
        return Stream.generate(budget::trySpend).takeWhile(hasOne -> hasOne).count();
    }

    @Test
    void withoutBudgetNoSecondSourceIsAsked() {
        assertTrue(Stream.generate(budget::trySpend).anyMatch(hasOne -> !hasOne));
        Callable<Answer> slow = () -> released.await(2, TimeUnit.SECONDS) ? OTHER : OWN;
        assertEquals(
                OWN,
                new HedgedQuery(slow, () -> Optional.of(SCANNED), () -> OTHER)
                        .run(budget, Duration.ZERO));
    }
}
