package io.culver.proto.server;

import io.grpc.stub.StreamObserver;
import java.util.function.Consumer;

/** Runs the handlers of streaming calls. */
public interface Streams {
    /**
     * Starts the handler and returns. The handler receives a consumer that sends responses, and
     * blocks while the caller does not read them. The handler ends the stream by returning or by
     * throwing.
     */
    <R> void answer(StreamObserver<R> observer, Consumer<Consumer<R>> handler);
}
