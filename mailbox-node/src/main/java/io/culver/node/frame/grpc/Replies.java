package io.culver.node.frame.grpc;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.proto.GrpcErrors;
import io.culver.proto.client.ServiceCalls;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;

/** The responses of a call. A failure ends it. */
public final class Replies<T> implements AutoCloseable {
    private final Source<T> source;
    private final BlockingClientCall<?, ?> call;
    private final boolean isRead;
    private Function<StatusException, Optional<Replies<T>>> onFailure = _ -> Optional.empty();

    /** The call that has taken the place of this one. */
    private volatile Optional<Replies<T>> retry = Optional.empty();

    private interface Source<T> {
        Optional<T> read() throws StatusException, InterruptedException, TimeoutException;
    }

    /**
     * @param isRead otherwise the outcome of a call without an answer is unknown
     */
    <R> Replies(
            BlockingClientCall<?, R> call,
            Duration silence,
            boolean isRead,
            Function<R, T> decode) {
        this.source =
                () ->
                        Optional.ofNullable(call.read(silence.toSeconds(), TimeUnit.SECONDS))
                                .map(decode);
        this.call = call;
        this.isRead = isRead;
    }

    /** Sets what runs before a failure is reported. It may return another call to read instead. */
    void onFailure(Function<StatusException, Optional<Replies<T>>> step) {
        onFailure = step;
    }

    /** Waits for the next one; empty at the end. */
    public Optional<T> next() {
        try {
            return retry.isPresent() ? retry.get().next() : source.read();
        } catch (StatusException e) {
            retry = onFailure.apply(e);
            if (retry.isPresent()) {
                return next();
            }
            throw isRead
                    ? GrpcErrors.fromRead(GrpcErrors.unchecked(e))
                    : explained(ServiceCalls.changeFailed(e));
        } catch (InterruptedException _) {
            throw ServiceCalls.interrupted(call);
        } catch (TimeoutException _) {
            close();
            var silence =
                    new MailException(MailError.UNAVAILABLE, "the service stopped responding");
            throw isRead ? silence : silence.afterWrite();
        }
    }

    /** A command shows only the text. */
    private static RuntimeException explained(RuntimeException failure) {
        return failure instanceof MailException it && it.error() == MailError.OUTCOME_UNKNOWN
                ? it.afterWrite()
                : failure;
    }

    /** Passes on all that remain. The call is cancelled if the consumer fails. */
    public void forEach(Consumer<T> consumer) {
        try {
            for (Optional<T> next = next(); next.isPresent(); next = next()) {
                consumer.accept(next.get());
            }
        } finally {
            close();
        }
    }

    /** Waits for the end; empty if none remained. */
    public Optional<T> last() {
        var last = new AtomicReference<Optional<T>>(Optional.empty());
        forEach(it -> last.set(Optional.of(it)));
        return last.get();
    }

    /** Cancels the call, from any thread. */
    @Override
    public void close() {
        call.cancel("the receiver has ended", null);
        retry.ifPresent(Replies::close);
    }
}
