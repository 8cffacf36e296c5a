package io.culver.mailbox.grpc;

import io.culver.model.Computing;
import io.culver.proto.server.Streams;
import io.culver.runtime.Parallel;
import io.culver.runtime.schedule.Job;
import io.culver.runtime.schedule.Step;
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
        // If the caller cancels a call, its context cancels the calls that the handler makes.
        this.threads = Context.currentContextExecutor(threads);
    }

    /** A handler holds no slot while its caller does not read. */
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
            handler.accept(observer::onNext);
            observer.onCompleted();
            return;
        }
        var paced = new PacedObserver<>(observer, Step.isOf(Job.Kind.DOWNLOAD));
        Consumer<R> out =
                response -> {
                    Computing.giveWay();
                    Step.pause(() -> paced.send(response));
                };
        Runnable steps = Step.next(() -> handler.accept(out));
        Runnable work =
                () -> {
                    try {
                        steps.run();
                        paced.complete();
                    } catch (RuntimeException e) {
                        paced.fail(e);
                    }
                };
        Parallel.start(threads, work);
    }
}
