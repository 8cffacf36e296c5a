package io.culver.mailbox.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.culver.mailbox.peer.Peers;
import io.culver.proto.IdCodec;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;

/**
 * Counts calls for accounts that, as this node sees the ring, belong to another node. They are
 * served nevertheless. A few are normal while nodes come or go; a constant rate means that the
 * caller knows other nodes, or the same ones by other names. Append and Watch are not counted, as
 * their requests have the account id in a nested message.
 */
public final class MisroutedCalls implements ServerInterceptor {
    private final Peers peers;
    private final Counter misrouted;

    public MisroutedCalls(Peers peers, MeterRegistry meters) {
        this.peers = peers;
        this.misrouted = meters.counter("culver_route_strays_total");
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            @Override
            public void onMessage(Q message) {
                if (message instanceof Message request) {
                    count(request);
                }
                super.onMessage(message);
            }
        };
    }

    private void count(Message request) {
        FieldDescriptor account = request.getDescriptorForType().findFieldByName("account_id");
        if (account != null
                && request.getField(account) instanceof ByteString id
                && !id.isEmpty() // later requests of a stream have none
                && peers.belongsElsewhere(IdCodec.accountUse(id).account())) {
            misrouted.increment();
        }
    }
}
