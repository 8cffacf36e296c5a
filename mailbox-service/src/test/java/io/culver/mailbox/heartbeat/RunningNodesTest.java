package io.culver.mailbox.heartbeat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.AccountsConfig;
import io.culver.accounts.source.IdentitySources;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.MailboxServiceConfig;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.FollowingMark;
import io.culver.mailbox.domain.OpWindow;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.grpc.SubjectSearch;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.WholeState;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.SnapshotStore;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.MailboxDelta;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.OpId;
import io.culver.model.QuotaLimits;
import io.culver.storage.StoreLayout;
import io.culver.testkit.ManualClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Gaps that mailbox nodes meet with their memory: their machine or their store has gone back. */
class RunningNodesTest {
    private static final Duration STOP = Duration.ofMinutes(10);

    private final AccountId ada = new AccountId(new UUID(1, 1));
    private final ManualClock clock = new ManualClock();
    private final Store base = MemoryStore.open();
    private final Store snapshot = MemoryStore.open();
    private final List<MailboxService> nodes = new ArrayList<>();

    /** Each call goes to all of them, and the first one answers. */
    private volatile List<Store> behind = List.of(base, snapshot);

    private <T> T port(Class<T> type, Function<Store, T> of) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (_, method, arguments) -> callAll(of, method, arguments)));
    }

    private synchronized Object callAll(Function<Store, ?> of, Method method, Object[] arguments)
            throws Throwable {
        List<Object> results = new ArrayList<>();
        try {
            for (Store it : behind) {
                results.add(method.invoke(of.apply(it), arguments));
            }
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
        return results.getFirst();
    }

    private Store store() {
        AccountStore accounts = base.accounts();
        return new Store(
                port(AccountLog.class, Store::accountLog),
                port(SnapshotStore.class, Store::snapshots),
                base.messages(),
                base.blobs(),
                base.indexManifests(),
                base.parcels(),
                base.retentions(),
                base.uidls(),
                base.expiries(),
                base.positions(),
                base.marks(),
                new AccountStore(
                        accounts.directory(),
                        accounts.credentials(),
                        accounts.logins(),
                        accounts.grants(),
                        accounts.sharing(),
                        port(Registry.class, it -> it.accounts().registry())),
                base.disk(),
                base.backup(),
                base.lostChanges(),
                base.encryption(),
                () -> new StoreLayout(StoreLayout.Kind.CASSANDRA, "shared", List.of()),
                base.onClose());
    }

    private MailboxService node() {
        nodes.add(
                new MailboxService(
                        new MailboxServiceConfig(
                                AccountsConfig.of(1),
                                DataSize.ofMebibytes(64),
                                MailboxServiceConfig.RETENTION,
                                0,
                                0,
                                QuotaLimits.NONE,
                                Duration.ofDays(1),
                                false),
                        store(),
                        Optional.empty(),
                        new SubjectSearch(base),
                        IdentitySources.NONE,
                        NodeEnvironment.of(
                                Peers.NONE,
                                clock,
                                new SecureRandom(),
                                new SimpleMeterRegistry(),
                                OpenTelemetry.noop().getTracer("test"))));
        nodes.getLast().skipAfterGaps();
        return nodes.getLast();
    }

    private AccountOwner owner(int node) {
        return nodes.get(node).mail().owners().owner(ada);
    }

    private ModSeq create(int node, String name) {
        owner(node)
                .execute(
                        new OpId(UUID.randomUUID()),
                        new Request.CreateMailbox(new MailboxName(name), Optional.empty()));
        return owner(node).current().seq();
    }

    private void beat() {
        nodes.forEach(it -> it.heartbeat().renew());
    }

    @BeforeEach
    void start() {
        node().mail().store().accountLog().create(ada, Head.EMPTY);
        node();
        beat();
        create(0, "INBOX");
    }

    @AfterEach
    void stop() {
        nodes.forEach(MailboxService::close);
    }

    @Test
    void aResumedMachineUsesNoEmailIdThatItHadReserved() {
        EmailId before = owner(0).newEmailIds(1);
        EmailId reserved = owner(0).current().nextEmail();
        assertTrue(reserved.value() > before.value() + 1);

        clock.advance(STOP);

        assertTrue(owner(0).newEmailIds(1).value() > reserved.value() + STOP.toSeconds());
    }

    @Test
    void nodesForgetWhatTheirStoreHasLost() {
        behind = List.of(base);
        clock.advance(Duration.ofSeconds(20));
        beat();
        ModSeq lost = create(0, "Lost");
        AccountState known = owner(1).current();

        behind = List.of(snapshot);
        clock.advance(Duration.ofSeconds(20));
        beat();

        assertEquals(1, owner(1).cached().mailboxCount());
        assertEquals(
                new MailboxDelta.Gone(),
                owner(1).changes()
                        .ofMailbox(
                                known.requireMailbox(MailboxName.INBOX).id(),
                                lost,
                                ModSeq.ZERO,
                                new Actor.Owner()));
        assertTrue(create(1, "Next").isAfter(lost));
        assertTrue(owner(0).current().lives().skip(lost));
    }

    @Test
    void anAccountSkipsOnceForAllNodesAndAllGapsSinceItsLastChange() {
        for (int i = 0; i < 3; i++) {
            clock.advance(STOP);
            beat();
            assertEquals(new ModSeq(1), owner(0).current().seq());
        }

        create(0, "One");
        create(1, "Two");
        create(0, "Three");

        assertEquals(1, owner(1).current().lives().later().size());
    }

    @Test
    void anAccountThatIsYoungerThanTheGapSkipsNothing() {
        clock.advance(STOP);
        var bob = new AccountId(new UUID(2, 2));
        nodes.getFirst().mail().store().accountLog().create(bob, Head.EMPTY);
        AccountOwner owner = nodes.getFirst().mail().owners().owner(bob);

        owner.executeAll(List.of(new Request.CreateMailbox(MailboxName.INBOX, Optional.empty())));

        assertEquals(new EmailId(1), owner.newEmailIds(1));
        AccountState state = owner.current();
        assertEquals(1, state.nextUid(state.requireMailbox(MailboxName.INBOX)).value());
    }

    @Test
    void anAccountThatFollowsAnotherServerSkipsNothing() {
        WholeState whole = nodes.getFirst().mail().owners().wholeState(ada);
        WholeState.Stored before = whole.read();
        AccountState state = before.state();
        var _ =
                whole.replace(
                        before,
                        AccountState.of(
                                state.counters(),
                                state.mailboxes(),
                                state.subscriptions(),
                                state.quotaSettings(),
                                FollowingMark.set(state.annotations(), true),
                                OpWindow.EMPTY),
                        Head.Status.OPEN);
        clock.advance(STOP);

        assertEquals(new ModSeq(3), create(0, "One"));
    }

    @Test
    void aStandbySkipsNothing() {
        nodes.getFirst().copy().holdWhile(() -> true);
        clock.advance(STOP);

        assertEquals(new ModSeq(2), create(0, "One"));
    }
}
