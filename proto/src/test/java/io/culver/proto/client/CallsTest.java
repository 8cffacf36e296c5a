package io.culver.proto.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.OpId;
import io.culver.model.Reason;
import io.culver.proto.GrpcErrors;
import io.culver.proto.mailbox.v1.DeleteRequest;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/**
 * After a lost call for a change, neither a refusal nor a response without effect is taken as
 * final.
 */
class CallsTest {
    private static String lost() {
        throw Status.UNAVAILABLE.asRuntimeException();
    }

    private static String refused() {
        throw GrpcErrors.toStatus(new MailException(MailError.NO_SUCH_MAILBOX, "gone"));
    }

    private static String busy() {
        throw GrpcErrors.toStatus(new MailException(MailError.UNAVAILABLE, "busy"));
    }

    private static String overloaded() {
        throw GrpcErrors.toStatus(
                new MailException(
                        MailError.UNAVAILABLE, Reason.NONE, "busy", Duration.ofSeconds(2)));
    }

    private final List<Duration> pauses = new ArrayList<>();
    private final AtomicInteger retries = new AtomicInteger();
    private final Calls calls =
            new Calls(
                    () -> new OpId(UUID.randomUUID()),
                    new Backoff(pauses::add, new Random(1), retries::incrementAndGet));
    private final Set<ByteString> ids = new HashSet<>();
    private final List<Boolean> marks = new ArrayList<>();

    private Function<DeleteRequest.Builder, String> answering(List<Supplier<String>> answers) {
        Queue<Supplier<String>> left = new ArrayDeque<>(answers);
        return request -> {
            ids.add(request.getOpId());
            marks.add(request.getMayBeDone());
            return left.remove().get();
        };
    }

    private MailError failure(List<Supplier<String>> answers) {
        return assertThrows(
                        MailException.class,
                        () ->
                                calls.change(
                                        DeleteRequest.newBuilder(),
                                        answering(answers),
                                        it -> it.equals("done")))
                .error();
    }

    @Test
    void pausesAfterOverloadAndPassesOnTheTimeToWait() {
        var refusal = assertThrows(MailException.class, () -> calls.read(CallsTest::overloaded));

        assertEquals(MailError.UNAVAILABLE, refusal.error());
        assertEquals(Duration.ofSeconds(2), refusal.retryAfter());
        assertEquals(CallLimits.OVERLOAD_RETRIES, retries.get());
        assertEquals(retries.get(), pauses.stream().filter(it -> it.toMillis() >= 1000).count());
    }

    @Test
    void retriesAddATenthToALastingOverload() {
        for (int i = 0; i < 1000; i++) {
            assertThrows(MailException.class, () -> calls.read(CallsTest::overloaded));
        }
        retries.set(0);
        for (int i = 0; i < 1000; i++) {
            assertThrows(MailException.class, () -> calls.read(CallsTest::overloaded));
        }

        assertEquals(100, retries.get());
    }

    @Test
    void overloadAfterALostCallHasAnUnknownOutcome() {
        List<Supplier<String>> answers = new ArrayList<>(List.of(CallsTest::lost));
        answers.addAll(Collections.nCopies(CallLimits.ATTEMPTS, CallsTest::overloaded));

        assertEquals(MailError.OUTCOME_UNKNOWN, failure(answers));
    }

    @Test
    void retriesWithTheSameOperationId() {
        assertEquals(
                "done",
                calls.change(
                        DeleteRequest.newBuilder(),
                        answering(List.of(CallsTest::lost, () -> "done"))));
        assertEquals(1, ids.size());
    }

    @Test
    void setsMayBeDoneAfterALostCall() {
        calls.change(
                DeleteRequest.newBuilder(),
                answering(
                        List.of(CallsTest::busy, CallsTest::lost, CallsTest::busy, () -> "done")));

        assertEquals(List.of(false, false, true, true), marks);
    }

    @Test
    void refusalIsFinalIfNoCallWasLost() {
        assertEquals(
                MailError.NO_SUCH_MAILBOX, failure(List.of(CallsTest::busy, CallsTest::refused)));
    }

    @Test
    void refusalAfterALostCallHasAnUnknownOutcome() {
        assertEquals(
                MailError.OUTCOME_UNKNOWN, failure(List.of(CallsTest::lost, CallsTest::refused)));
    }

    @Test
    void responseWithoutEffectAfterALostCallHasAnUnknownOutcome() {
        assertEquals(
                MailError.OUTCOME_UNKNOWN,
                failure(List.of(CallsTest::lost, () -> "nothing to do")));
    }

    @Test
    void unavailabilityAfterALostCallHasAnUnknownOutcome() {
        assertEquals(
                MailError.OUTCOME_UNKNOWN,
                failure(
                        List.of(
                                CallsTest::lost,
                                CallsTest::busy,
                                CallsTest::busy,
                                CallsTest::busy,
                                CallsTest::busy)));
    }
}
