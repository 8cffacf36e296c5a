package io.culver.node.frame.task;

import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.node.feature.standby.Hook;
import io.culver.proto.mailbox.v1.CheckAccountResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.util.function.UnaryOperator;

/** Lets a test decide what the target of a move learns and answers. */
final class TargetAnswers {
    private TargetAnswers() {}

    /** A new store that takes a step before each call of a method. */
    static Store before(String method, Runnable step) {
        Hook hook =
                (name, _, call) -> {
                    if (name.equals(method)) {
                        step.run();
                    }
                    return call.get();
                };
        return Hook.before(MemoryStore.open(), () -> hook);
    }

    /** Changes the responses to CheckAccount. */
    static ClientInterceptor checks(UnaryOperator<CheckAccountResponse> change) {
        return new ClientInterceptor() {
            @Override
            public <Q, R> ClientCall<Q, R> interceptCall(
                    MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
                return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
                    @Override
                    public void start(ClientCall.Listener<R> listener, Metadata headers) {
                        super.start(changing(listener, change), headers);
                    }
                };
            }
        };
    }

    private static <R> ClientCall.Listener<R> changing(
            ClientCall.Listener<R> listener, UnaryOperator<CheckAccountResponse> change) {
        return new SimpleForwardingClientCallListener<>(listener) {
            @Override
            @SuppressWarnings("unchecked") // it has the type of the original
            public void onMessage(R message) {
                super.onMessage(
                        message instanceof CheckAccountResponse it
                                ? (R) change.apply(it)
                                : message);
            }
        };
    }
}
