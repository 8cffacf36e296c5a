package io.culver.node.frame.task;

import io.culver.mailbox.peer.Peers;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Release;
import io.culver.proto.mailbox.v1.CheckAccountResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Lets a test decide what the target of a move learns and answers. */
final class TargetAnswers {
    private TargetAnswers() {}

    /** One other node, which reports this release whenever 0.5 is required. */
    static Peers peers(Supplier<Release> release) {
        return new Peers() {
            @Override
            public boolean belongsElsewhere(AccountId account) {
                return false;
            }

            @Override
            public void announce(AccountId account, ModSeq seq) {}

            @Override
            public boolean sweep(AccountId account) {
                return false;
            }

            @Override
            public void onMove(Runnable listener) {}

            @Override
            public void require(Release needed, String use) {
                if (needed == Release.V0_5 && release.get().isBefore(needed)) {
                    throw new MailException(MailError.CANNOT, use + " needs " + needed);
                }
            }
        };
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
