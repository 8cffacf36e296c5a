package io.culver.proto.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.culver.proto.mailbox.v1.AppendRequest;
import io.culver.proto.mailbox.v1.AppendResponse;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import java.util.List;

/**
 * Sends a small message in a single write to the socket. gRPC flushes a stream after its headers,
 * each request and its end, and each flush wakes threads on both sides. A call that it takes for
 * unary is flushed only at its end. A node of any version sees a usual stream.
 */
final class WholeAppend implements ClientInterceptor {
    private static final MethodDescriptor<AppendRequest, AppendResponse> FLUSHED_ONCE =
            MessagesGrpc.getAppendMethod().toBuilder()
                    .setType(MethodDescriptor.MethodType.UNARY)
                    .build();

    private final List<byte[]> pieces;

    private WholeAppend(List<byte[]> pieces) {
        this.pieces = pieces;
    }

    /** Makes one attempt. */
    static AppendResponse call(Channel channel, AppendRequest.Start start, List<byte[]> pieces) {
        return ClientCalls.blockingUnaryCall(
                ClientInterceptors.intercept(channel, new WholeAppend(pieces)),
                FLUSHED_ONCE,
                CallOptions.DEFAULT.withWaitForReady().withDeadlineAfter(CallLimits.CALL),
                AppendRequest.newBuilder().setStart(start).build());
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(
            MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            @SuppressWarnings("unchecked") // only Append is intercepted
            public void sendMessage(Q start) {
                super.sendMessage(start);
                for (byte[] piece : pieces) {
                    ByteString octets = UnsafeByteOperations.unsafeWrap(piece);
                    super.sendMessage((Q) AppendRequest.newBuilder().setOctets(octets).build());
                }
            }
        };
    }
}
