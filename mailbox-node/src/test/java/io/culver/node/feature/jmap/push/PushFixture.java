package io.culver.node.feature.jmap.push;

import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.round.Round;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.Network;
import io.culver.model.email.PushSubscription;
import io.culver.model.login.Identity;
import io.culver.node.admin.account.TestNode;
import io.culver.node.feature.webhook.Webhooks;
import io.culver.node.frame.api.OutsideAddresses;
import io.culver.node.frame.walk.WalkTopic;
import io.culver.testkit.ManualClock;
import io.culver.testkit.net.ReservedPort;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node whose time stands still, and a push service that is away. */
@Tag("slow")
@Timeout(300)
abstract class PushFixture {
    static final String CONTACT = "https://jmap.example.org";
    static final String AUTH = "secretOfTheDevice1234A";

    final ManualClock clock = new ManualClock();
    final Store store = MemoryStore.open();
    final String url = "https://127.0.0.1:" + ReservedPort.next() + "/device";
    final String key =
            Base64.getUrlEncoder()
                    .encodeToString(PushCipher.point(PushCipher.newKeys().getPublic()));
    TestNode node;
    PushSubscriptions subscriptions;
    PushGuests guests;

    @BeforeEach
    void start(@TempDir Path data) throws IOException {
        node = new TestNode(data, store, clock);
        subscriptions = subscriptionsIn(store.accounts().registry());
        guests =
                new PushGuests(
                        subscriptions,
                        node.core().mail().identifiers(),
                        WalkTopic.of(node.core(), Optional.empty()).accounts().jobs());
    }

    PushSubscriptions subscriptionsIn(Registry registry) {
        MailboxService core = node.core();
        var http =
                new Webhooks(
                        new OutsideAddresses(List.of(Network.parse("127.0.0.1"))),
                        core.threads(),
                        clock);
        return new PushSubscriptions(
                new PushEnvironment(
                        core.node(),
                        registry,
                        core.secrets(),
                        core.accounts().forms(),
                        core.accounts().presentCredentials(),
                        core.mail().owners(),
                        core.copy(),
                        node.node.history().trail()),
                new PushCalls(
                        http,
                        new VapidKey(registry, core.secrets(), clock, Optional.of(CONTACT)),
                        core.node().random(),
                        core.node().meters(),
                        new RefusalLog(clock)));
    }

    @AfterEach
    void stop() {
        subscriptions.calls().http().close();
        node.close();
    }

    /** Adds a user with a verified subscription. */
    Identity subscriber(String name) {
        var user =
                new Identity(
                        node.accounts().find(node.add(name)),
                        new LoginName(name),
                        Identity.PASSWORD);
        var types = List.of(PushSubscription.ALL);
        String id =
                subscriptions
                        .create(
                                user,
                                new PushSubscription("", "d", "", Instant.MAX, types),
                                new PushSubscription.Target(url, key, AUTH))
                        .id();
        String code = subscriptions.unexpired(user.account()).getFirst().code();
        subscriptions.update(user, new PushSubscription(id, "d", code, Instant.MAX, types));
        return user;
    }

    void expireAt(Identity user, Instant end) {
        PushSubscription it = subscriptions.of(user).getFirst();
        subscriptions.update(
                user, new PushSubscription(it.id(), it.device(), it.code(), end, it.types()));
    }

    static void commit(TestNode at, AccountId account, Request request) {
        at.core().mail().owners().owner(account).executeAll(List.of(request));
    }

    static double pushes(TestNode at, String outcome) {
        return at.core().node().meters().counter("culver_pushes_total", "outcome", outcome).count();
    }

    /** All sections and values of the registry. */
    String stored() {
        var all = new StringBuilder();
        DirectorySlice.ALL.forEach(slice ->
                store.accounts()
                        .registry()
                        .forEach(
                                slice,
                                slice,
                                it ->
                                        all.append(it.section())
                                                .append(
                                                        new String(
                                                                it.value().toArray(),
                                                                StandardCharsets.ISO_8859_1))));
        return all.toString();
    }

    /** Runs one pass of the round. */
    void sweep() {
        Round round = new PushExpiry(subscriptions, guests).round();
        node.core()
                .node()
                .rounds()
                .run(
                        round.waitingBy(time -> {
                            if (time.equals(round.period())) {
                                throw new CancellationException();
                            }
                        }));
    }
}
