package io.culver.node.feature.spam;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.AccountsConfig;
import io.culver.accounts.source.IdentitySources;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.MailboxServiceConfig;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.grpc.PeerNodes;
import io.culver.mailbox.grpc.SubjectSearch;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.peer.SweepShare;
import io.culver.mailbox.store.ExpiryPeriod;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.ModSeq;
import io.culver.model.QuotaLimits;
import io.culver.node.admin.expiry.ExpiryPeriods;
import io.culver.node.admin.expiry.ExpiryTopic;
import io.culver.proto.routing.Nodes;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.trace.TracerProvider;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node has the account's own node send lessons, and empty Trash. */
class SweepingCallsTest {
    private final JunkRig rig = new JunkRig(MemoryStore.open());
    private final JunkRig.Node killed = rig.unstartedNode();
    private final String name = UUID.randomUUID().toString();
    private final ManagedChannel toOwner =
            InProcessChannelBuilder.forName(name).intercept(new NoDeadlines()).build();
    private final PeerNodes elsewhere =
            new PeerNodes(Nodes.one(toOwner), _ -> false, Runnable::run);
    private MailboxService owner;
    private Server server;
    private SpamTopic spam;

    /**
     * The first call of a new JVM can miss its two seconds on a busy machine. In a cluster, the
     * next listing would find the account, but here no node has a slice to list.
     */
    private static final class NoDeadlines implements ClientInterceptor {
        @Override
        public <Q, R> ClientCall<Q, R> interceptCall(
                MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
            return next.newCall(method, options.withDeadline(null));
        }
    }

    /** Has all accounts, and no slice. */
    private static final class WithoutSlices implements Peers {
        @Override
        public SweepShare sweepShare() {
            return new SweepShare(_ -> false, _ -> false);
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

    @BeforeEach
    void start() throws IOException {
        owner =
                new MailboxService(
                        new MailboxServiceConfig(
                                AccountsConfig.of(1).withCheapHashes(),
                                DataSize.ofMebibytes(64),
                                MailboxServiceConfig.RETENTION,
                                0,
                                MailboxServiceConfig.SCANNED_MESSAGES,
                                QuotaLimits.NONE,
                                Duration.ofDays(1),
                                false),
                        rig.store,
                        Optional.empty(),
                        new SubjectSearch(rig.store),
                        IdentitySources.NONE,
                        NodeEnvironment.of(
                                new WithoutSlices(),
                                rig.clock,
                                new SecureRandom(),
                                new SimpleMeterRegistry(),
                                TracerProvider.noop().get("test")));
        var _ = ExpiryTopic.of(owner, new ExpiryPeriods(new ExpiryPeriod(3), ExpiryPeriod.NEVER));
        spam = SpamTopic.of(owner, Optional.of(rig.filter));
        spam.start();
        server =
                InProcessServerBuilder.forName(name)
                        .executor(owner.threads())
                        .addServices(owner.services())
                        .build()
                        .start();
    }

    @AfterEach
    void stop() {
        toOwner.shutdownNow();
        server.shutdownNow();
        owner.close();
        spam.close();
        rig.close();
    }

    @Test
    void lessonsAreSentByTheAccountsNode() {
        var own = new RecordingFilter();
        JunkRig.Node misrouted = rig.node(own, elsewhere);
        misrouted.append("INBOX", "one");

        misrouted.move("INBOX", "Junk");

        eventually(rig::hasNoPosition);
        assertEquals(List.of("spam one"), rig.filter.lessons());
        assertEquals(List.of(), own.lessons());
    }

    @Test
    void sweepingEmptiesTrash() {
        killed.append("Trash", "one");
        assertFalse(elsewhere.sweep(rig.account));
        rig.clock.advance(Duration.ofDays(4));

        assertTrue(elsewhere.sweep(rig.account));

        assertEquals(0, killed.mailbox("Trash").messages().count());
    }
}
