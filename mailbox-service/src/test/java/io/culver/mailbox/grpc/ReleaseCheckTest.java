package io.culver.mailbox.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.datastax.oss.driver.api.core.metadata.Node;
import io.culver.accounts.AccountsConfig;
import io.culver.accounts.source.IdentitySources;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.MailboxServiceConfig;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.QuotaLimits;
import io.culver.model.Release;
import io.culver.proto.mailbox.v1.MailboxesGrpc;
import io.culver.proto.mailbox.v1.SetAclRequest;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.trace.TracerProvider;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleaseCheckTest {
    /** Beside one node that has not answered, and perhaps one that is too old. */
    private record Beside(Optional<String> tooOld) implements Peers {
        @Override
        public List<Node> others() {
            return List.of(new Node("silent:1", Optional.empty(), false));
        }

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
    }

    /** The request is empty, so it is invalid once it passes the check. */
    @ParameterizedTest
    @CsvSource({"old:1, CANNOT", ", INVALID"})
    void aMailProgramCannotShareWhileANodeIsTooOld(@Nullable String old, MailError error)
            throws IOException {
        Store store = MemoryStore.open();
        var config =
                new MailboxServiceConfig(
                        AccountsConfig.of(1),
                        DataSize.ofMebibytes(16),
                        MailboxServiceConfig.RETENTION,
                        0,
                        0,
                        QuotaLimits.NONE,
                        Duration.ofDays(1),
                        false);
        var node =
                NodeEnvironment.of(
                        new Beside(Optional.ofNullable(old)),
                        Clock.systemUTC(),
                        new SecureRandom(),
                        new SimpleMeterRegistry(),
                        TracerProvider.noop().get("test"));
        String name = InProcessServerBuilder.generateName();
        try (var core =
                new MailboxService(
                        config,
                        store,
                        Optional.empty(),
                        new SubjectSearch(store),
                        IdentitySources.NONE,
                        node)) {
            Server server =
                    InProcessServerBuilder.forName(name)
                            .addServices(core.services())
                            .build()
                            .start();
            ManagedChannel channel = InProcessChannelBuilder.forName(name).build();
            try {
                assertEquals(
                        error,
                        RunningService.refusal(() ->
                                MailboxesGrpc.newBlockingStub(channel)
                                        .setAcl(SetAclRequest.getDefaultInstance())));
            } finally {
                channel.shutdownNow();
                server.shutdownNow();
            }
        }
    }

    @Test
    void aNodeThatDoesNotAnswerHoldsUpOnlyWhatNeedsItsVersion() {
        Peers peers = new Beside(Optional.empty());

        peers.requireNoneTooOld("This");
        MailException refusal =
                assertThrows(MailException.class, () -> peers.require(Release.latest(), "This"));
        assertEquals(
                "This must wait until mailbox node silent:1 reports its version",
                refusal.getMessage());
    }
}
