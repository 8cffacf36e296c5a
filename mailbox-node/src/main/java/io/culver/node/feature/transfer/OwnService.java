package io.culver.node.feature.transfer;

import io.culver.mailbox.owner.CallClaim;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Continuation;
import io.culver.proto.trust.OriginHeader;
import io.culver.runtime.WritePermit;
import io.culver.transfer.grpc.RemoteService;
import io.culver.transfer.grpc.ServiceConnection;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;

/**
 * Connects a transfer to its own node. Once its task may run elsewhere, calls are cancelled and
 * their changes refused, so that messages which it had read before a long pause are not stored a
 * second time.
 */
record OwnService(Continuation task, WritePermit permit) implements ClientInterceptor {
    static ServiceConnection of(Call<TransferTopic> on) {
        return new RemoteService(
                ClientInterceptors.intercept(
                        on.topic().process().own().get(),
                        new OwnService(on.task(), WritePermit.current()),
                        OriginHeader.of(on.origin())));
    }

    private void requireClaim() {
        if (isGivenUp()) {
            throw new MailException(MailError.UNAVAILABLE, "Another node continues the task");
        }
    }

    private boolean isGivenUp() {
        try {
            permit.require();
            return task.hasLostClaim();
        } catch (MailException _) {
            return true;
        }
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(
            MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        return new ForwardingClientCall.SimpleForwardingClientCall<>(
                next.newCall(method, options)) {
            @Override
            public void start(ClientCall.Listener<R> listener, Metadata headers) {
                if (OriginHeader.belongsTo(method)) {
                    CallClaim.put(
                            new WritePermit(OwnService.this::requireClaim, () -> {}), headers);
                }
                super.start(listener, headers);
            }

            @Override
            public void sendMessage(Q message) {
                if (goesOn()) {
                    super.sendMessage(message);
                }
            }

            @Override
            public void halfClose() {
                if (goesOn()) {
                    super.halfClose();
                }
            }

            private boolean goesOn() {
                boolean isLost = task.hasLostClaim();
                if (isLost) {
                    cancel("another node continues the task", null);
                }
                return !isLost;
            }
        };
    }
}
