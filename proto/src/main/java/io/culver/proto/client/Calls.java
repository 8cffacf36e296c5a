package io.culver.proto.client;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.Message;
import io.culver.model.Attempt;
import io.culver.model.MailException;
import io.culver.model.OpId;
import io.culver.proto.AttemptCodec;
import io.culver.proto.GrpcErrors;
import io.culver.proto.mailbox.v1.AppendRequest;
import io.culver.proto.mailbox.v1.AppendResponse;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.AbstractBlockingStub;
import io.grpc.stub.BlockingClientCall;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes gRPC calls to the mailbox service. If a node is lost, calls are retried for a limited time
 * on the nodes that take over its accounts.
 */
public final class Calls {
    private final Supplier<OpId> opIds;
    private final Backoff backoff;

    /** Makes calls whose changes get these operation ids. */
    public Calls(Supplier<OpId> opIds, Backoff backoff) {
        this.opIds = opIds;
        this.backoff = backoff;
    }

    /** The same calls with another source of operation ids. */
    public Calls with(Supplier<OpId> others) {
        return new Calls(others, backoff);
    }

    public OpId nextOpId() {
        return opIds.get();
    }

    private Retries retries() {
        backoff.countCall();
        return new Retries(backoff);
    }

    /**
     * Begins an upload of messages.
     *
     * @param start account, operation id and target mailbox
     */
    public AppendCall append(Channel channel, AppendRequest.Start start) {
        return new AppendCall(channel, start, retries());
    }

    /**
     * Stores one message of up to {@link CallLimits#REPEATABLE_UPLOAD} octets, unless the start has
     * {@code runs_filter} and the response a filter.
     *
     * @param start account, operation id, target mailbox and flags
     * @param pieces the message; they must not be changed afterwards
     */
    public AppendResponse appendWhole(
            Channel channel, AppendRequest.Start start, List<byte[]> pieces) {
        AppendRequest.Start.Builder attempt =
                start.toBuilder().setOctets(pieces.stream().mapToLong(it -> it.length).sum());
        Retries retries = retries();
        while (true) {
            try {
                return WholeAppend.call(channel, attempt.build(), pieces);
            } catch (StatusRuntimeException failure) {
                retries.afterChange(failure);
                attempt.setMayBeDone(start.getMayBeDone() || retries.mayBeDone());
            }
        }
    }

    /**
     * Returns the outcome of an append with this start's operation id, which an earlier process may
     * have made. Empty if it was not done; then it never will be.
     */
    public Optional<AppendResponse> settleAppend(Channel channel, AppendRequest.Start start) {
        return AppendCall.settle(channel, start, retries());
    }

    /** The stub with a deadline; its calls wait for a connection. */
    public static <S extends AbstractBlockingStub<S>> S within(Duration time, S stub) {
        return stub.withWaitForReady().withDeadlineAfter(time);
    }

    /** Makes a call that changes nothing. */
    @CanIgnoreReturnValue
    public <T> T read(Supplier<T> call) {
        Retries retries = retries();
        while (true) {
            try {
                return call.get();
            } catch (StatusRuntimeException failure) {
                retries.afterRead(failure);
            }
        }
    }

    /**
     * Makes a call that changes nothing and returns a stream. The call is cancelled if the consumer
     * fails.
     *
     * @param call requests what has not been received yet; called again for each retry. Of a
     *     blocking V2 stub: what arrives is then handled by this thread, not by one of gRPC's.
     */
    public <T> void stream(Supplier<BlockingClientCall<?, T>> call, Consumer<T> consumer) {
        stream(call, consumer, CallLimits.SILENCE);
    }

    /**
     * As {@link #stream}, for a consumer that may wait for long. It also gets an action that
     * cancels the call, which frees the responses that have arrived meanwhile.
     *
     * @return false if the consumer has cancelled the call
     */
    public <T> boolean streamUntilCancelled(
            Supplier<BlockingClientCall<?, T>> call, BiConsumer<T, Runnable> consumer) {
        return streamUntilCancelled(call, consumer, CallLimits.SILENCE);
    }

    <T> void stream(
            Supplier<BlockingClientCall<?, T>> call, Consumer<T> consumer, Duration silence) {
        var _ = streamUntilCancelled(call, (next, _) -> consumer.accept(next), silence);
    }

    private <T> boolean streamUntilCancelled(
            Supplier<BlockingClientCall<?, T>> call,
            BiConsumer<T, Runnable> consumer,
            Duration silence) {
        Retries retries = retries();
        while (true) {
            try (Context.CancellableContext context = Context.current().withCancellation()) {
                BlockingClientCall<?, T> responses = callIn(context, call);
                for (T next = read(responses, silence);
                        next != null;
                        next = read(responses, silence)) {
                    consumer.accept(next, context::close);
                    if (context.isCancelled() && !Context.current().isCancelled()) {
                        return false;
                    }
                    retries.reset();
                }
                return true;
            } catch (StatusException failure) {
                retries.afterRead(GrpcErrors.unchecked(failure));
            } catch (TimeoutException _) {
                retries.afterSilence();
            } catch (InterruptedException stopped) {
                throw MailException.interrupted();
            }
        }
    }

    private static <T> @Nullable T read(BlockingClientCall<?, T> responses, Duration most)
            throws StatusException, TimeoutException, InterruptedException {
        return responses.read(most.toNanos(), TimeUnit.NANOSECONDS);
    }

    private static <T> T callIn(Context context, Supplier<T> call) {
        Context before = context.attach();
        try {
            return call.get();
        } finally {
            context.detach(before);
        }
    }

    /**
     * As {@link #change(Message.Builder, Function, Predicate)}, for a request that changes
     * something whenever it succeeds.
     */
    @CanIgnoreReturnValue
    public <Q extends Message.Builder, T> T change(Q request, Function<Q, T> call) {
        return change(request, call, response -> true);
    }

    /**
     * Makes a call that changes something. While its outcome is unknown it is retried with the same
     * operation id, so that the change is made at most once. Throws OUTCOME_UNKNOWN if the outcome
     * stays unknown: a lost call may still arrive, so that a later refusal, or a response without
     * effect, does not prove that nothing was changed.
     *
     * @param request the request without its operation id
     * @param hasEffect whether the response reports a change
     */
    @CanIgnoreReturnValue
    public <Q extends Message.Builder, T> T change(
            Q request, Function<Q, T> call, Predicate<T> hasEffect) {
        OpId op = nextOpId();
        Retries retries = retries();
        while (true) {
            AttemptCodec.encode(new Attempt(op, retries.mayBeDone()), request);
            try {
                T response = call.apply(request);
                if (retries.mayBeDone() && !hasEffect.test(response)) {
                    throw Retries.unknown();
                }
                return response;
            } catch (StatusRuntimeException failure) {
                retries.afterChange(failure);
            }
        }
    }
}
