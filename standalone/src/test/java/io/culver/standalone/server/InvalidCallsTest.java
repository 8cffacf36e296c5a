package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.Empty;
import io.grpc.CallOptions;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.slf4j.bridge.SLF4JBridgeHandler;

/** Calls between processes that are no valid protobuf. */
class InvalidCallsTest {
    private static final MethodDescriptor.Marshaller<Empty> EMPTY =
            ProtoUtils.marshaller(Empty.getDefaultInstance());

    private static final MethodDescriptor<Empty, Empty> METHOD =
            MethodDescriptor.newBuilder(EMPTY, EMPTY)
                    .setType(MethodDescriptor.MethodType.UNARY)
                    .setFullMethodName("test/Call")
                    .build();

    private static final class Octets implements MethodDescriptor.Marshaller<InputStream> {
        @Override
        public InputStream stream(InputStream octets) {
            return octets;
        }

        @Override
        public InputStream parse(InputStream octets) {
            return octets;
        }
    }

    @Test
    void areWarningsOfOneLine() throws InterruptedException {
        var service =
                ServerServiceDefinition.builder("test")
                        .addMethod(METHOD, ServerCalls.asyncUnaryCall((_, _) -> {}))
                        .build();
        var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        Server server = GrpcServers.network(loopback, List.of(service), Thread::startVirtualThread);
        ManagedChannel channel =
                GrpcServers.networkChannel(
                                "127.0.0.1:" + server.getPort(),
                                InsecureChannelCredentials.create())
                        .build();
        Logger grpc = Logger.getLogger("io.grpc");
        var bridge = new SLF4JBridgeHandler();
        var lines = new LoggedLines("TEXT");
        grpc.addHandler(bridge);
        lines.listen();
        try {
            assertThrows(
                    StatusRuntimeException.class,
                    () ->
                            ClientCalls.blockingUnaryCall(
                                    channel,
                                    METHOD.toBuilder(new Octets(), EMPTY).build(),
                                    CallOptions.DEFAULT,
                                    new ByteArrayInputStream(new byte[] {0x0A, 0x7F})));
            lines.await("WARN", "no valid protobuf");
            assertEquals(1, lines.with("no valid protobuf").lines().count());
        } finally {
            lines.leave();
            grpc.removeHandler(bridge);
            channel.shutdownNow();
            server.shutdownNow();
        }
    }
}
