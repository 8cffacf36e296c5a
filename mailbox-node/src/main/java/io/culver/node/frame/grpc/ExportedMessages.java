package io.culver.node.frame.grpc;

import io.culver.model.LoginName;
import io.culver.model.Origin;
import io.culver.node.frame.audit.AuditTopic;
import io.culver.proto.IdCodec;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.proto.mailbox.v1.ReadRequest;
import io.culver.proto.trust.OriginHeader;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Adds a line to the history of access before messages leave by a call with the operator's token.
 * Each export reads them in this way: a task, and the command lines of all versions.
 */
public record ExportedMessages(AuditTopic trail) implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        String method = call.getMethodDescriptor().getFullMethodName();
        if (!method.equals(MessagesGrpc.getReadMethod().getFullMethodName())) {
            return next.startCall(call, headers);
        }
        Optional<LoginName> by =
                OriginHeader.read(headers) instanceof Origin.Operator named
                        ? named.by()
                        : Optional.empty();
        var unrecorded = new AtomicReference<Optional<ReadRequest>>(Optional.empty());
        // Only a response shows that the token was right, and that the account exists.
        var recording =
                new SimpleForwardingServerCall<Q, R>(call) {
                    @Override
                    public void sendMessage(R response) {
                        unrecorded
                                .getAndSet(Optional.empty())
                                .map(it -> IdCodec.accountUse(it.getAccountId()).account())
                                .ifPresent(account -> trail.exported(account, by));
                        super.sendMessage(response);
                    }
                };
        return new SimpleForwardingServerCallListener<>(next.startCall(recording, headers)) {
            @Override
            public void onMessage(Q request) {
                unrecorded.set(Optional.of((ReadRequest) request));
                super.onMessage(request);
            }
        };
    }
}
