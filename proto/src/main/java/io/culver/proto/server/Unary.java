package io.culver.proto.server;

import io.grpc.stub.StreamObserver;

/**
 * Ends calls with a single response. Handlers throw failures, which {@link
 * io.culver.proto.ErrorInterceptor} sends.
 */
public final class Unary {
    private Unary() {}

    public static <R> void answer(StreamObserver<R> observer, R response) {
        observer.onNext(response);
        observer.onCompleted();
    }
}
