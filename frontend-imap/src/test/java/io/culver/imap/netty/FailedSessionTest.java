package io.culver.imap.netty;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.ImapConfig;
import io.culver.imap.ImapFrontend;
import io.culver.imap.admission.AdmissionConfig;
import io.culver.imap.limits.DrainConfig;
import io.culver.imap.limits.MessageLimitConfig;
import io.culver.imap.limits.Timeouts;
import io.culver.imap.limits.UploadConfig;
import io.culver.imap.protocol.LoginConfig;
import io.culver.model.NameForm;
import io.culver.model.OpId;
import io.culver.proto.mailbox.v1.ChangesGrpc;
import io.culver.proto.routing.Nodes;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.trace.TracerProvider;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class FailedSessionTest {
    private static final int PATIENCE = 60_000;

    /** A mailbox service whose calls end in an error that no code expects. */
    private static final Channel BROKEN =
            new Channel() {
                @Override
                public <Q, R> ClientCall<Q, R> newCall(
                        MethodDescriptor<Q, R> method, CallOptions options) {
                    if (method.equals(ChangesGrpc.getWatchMethod())) {
                        return new SilentCall<>(); // a front end opens it when it starts
                    }
                    throw new StackOverflowError("expected by this test");
                }

                @Override
                public String authority() {
                    return "broken";
                }
            };

    private static final class SilentCall<Q, R> extends ClientCall<Q, R> {
        @Override
        public void start(Listener<R> listener, Metadata headers) {}

        @Override
        public void request(int count) {}

        @Override
        public void cancel(@Nullable String message, @Nullable Throwable cause) {}

        @Override
        public void halfClose() {}

        @Override
        public void sendMessage(Q message) {}
    }

    /** Otherwise the client would wait for its response, and all later commands for this one. */
    @Test
    void disconnectsItsClient() throws Exception {
        try (ImapFrontend frontend = frontend();
                var client = new Socket()) {
            client.connect(frontend.address().orElseThrow());
            client.setSoTimeout(PATIENCE);
            var in =
                    new BufferedReader(
                            new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
            assertTrue(in.readLine().startsWith("* OK"));
            client.getOutputStream()
                    .write("a LOGIN ada secret\r\n".getBytes(StandardCharsets.UTF_8));
            assertNull(in.readLine());
        }
    }

    private static ImapFrontend frontend() {
        var config =
                new ImapConfig(
                        InetAddress.getLoopbackAddress(),
                        OptionalInt.of(0),
                        OptionalInt.empty(),
                        Optional.empty(),
                        true,
                        false,
                        false,
                        LoginConfig.STANDARD,
                        new Proxies(List.of(), List.of(), List.of()),
                        AdmissionConfig.STANDARD,
                        Timeouts.STANDARD,
                        UploadConfig.STANDARD,
                        MessageLimitConfig.UNLIMITED,
                        DrainConfig.AT_ONCE,
                        NameForm.STANDARD,
                        Optional.empty(),
                        List.of());
        return new ImapFrontend(
                config,
                Nodes.one(BROKEN),
                () -> new OpId(UUID.randomUUID()),
                Clock.systemUTC(),
                new SecureRandom(),
                new SimpleMeterRegistry(),
                TracerProvider.noop().get("test"));
    }
}
