package io.culver.mailbox.grpc;

import com.google.protobuf.MessageLite;
import io.culver.mailbox.work.Step;
import io.culver.proto.server.Streams;
import io.culver.runtime.Parallel;
import io.culver.runtime.schedule.Effort;
import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Runs the handlers of streaming calls, each on a thread of its own. */
public final class Streaming implements Streams {
    private final Executor threads;

    /**
     * Uses these threads.
     *
     * @param threads run handlers that block
     */
    public Streaming(Executor threads) {
        this.threads = threads;
    }

    /** A handler holds no place while its caller does not read. */
    @Override
    public <R> void answer(StreamObserver<R> observer, Consumer<Consumer<R>> handler) {
        answer(observer, false, handler);
    }

    /**
     * The same, but with {@code isShort} the call's own thread runs the handler, which saves the
     * start of another one. The few responses are then sent whether or not the caller reads them.
     */
    <R> void answer(StreamObserver<R> observer, boolean isShort, Consumer<Consumer<R>> handler) {
        if (isShort) {
            handler.accept(response -> {
                observer.onNext(response);
                Step.count(size(response));
            });
            observer.onCompleted();
            return;
        }
        var paced = new PacedObserver<>(observer, Step.isDownload());
        Consumer<R> out = response -> Step.pause(size(response), () -> paced.send(response));
        Runnable steps = Step.next(Effort.continued(() -> handler.accept(out)));
        Runnable work =
                () -> {
                    try {
                        steps.run();
                        paced.complete();
                    } catch (RuntimeException e) {
                        paced.fail(e);
                    }
                };
        // If the caller cancels this call, the context cancels the calls that the handler makes.
        Parallel.start(threads, Context.current().wrap(work));
    }

    private static int size(Object response) {
        return response instanceof MessageLite message ? message.getSerializedSize() : 0;
    }
}
