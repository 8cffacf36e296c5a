package io.culver.node.jmap.push;

import static io.culver.testkit.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.accounts.directory.NameForms;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.AccountId;
import io.culver.model.MailboxName;
import io.culver.model.Octets;
import io.culver.node.NodeSettings;
import io.culver.node.account.TestNode;
import io.culver.node.event.Webhooks;
import io.culver.node.jmap.send.SendingRights;
import io.culver.node.sieve.VacationNotes;
import io.micrometer.core.instrument.Counter;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PushSenderTest {
    @Test
    @Tag("slow")
    void dropsThePushesOfFurtherAccountsWhileTheStoreHangs(@TempDir Path data) throws Exception {
        var reads = new Semaphore(0);
        var hang = new CountDownLatch(1);
        var hanging =
                (Registry)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {Registry.class},
                                (_, _, _) -> {
                                    reads.release();
                                    hang.await();
                                    throw new CancellationException();
                                });
        try (var node = new TestNode(data);
                var http =
                        new Webhooks(
                                NodeSettings.STANDARD.outside(),
                                node.core().threads(),
                                Clock.systemUTC())) {
            PushSender sender = sender(node.core(), hanging, http);
            Consumer<AccountId> commit = committing(node, sender);
            Counter dropped =
                    node.core()
                            .node()
                            .meters()
                            .counter("culver_pushes_total", "outcome", "dropped");
            try {
                for (int i = 0; i < PushLimits.ACCOUNTS + 3; i++) {
                    commit.accept(new AccountId(new UUID(1, i)));
                }
                commit.accept(new AccountId(new UUID(1, 0)));
                reads.acquire(PushLimits.ACCOUNTS);
                assertEquals(3, dropped.count());
            } finally {
                hang.countDown();
            }
            eventually(() -> {
                commit.accept(new AccountId(new UUID(2, 0)));
                return reads.tryAcquire();
            });
        }
    }

    private static PushSender sender(MailboxService core, Registry registry, Webhooks http) {
        NodeEnvironment node = core.node();
        NameForms forms = core.accounts().forms();
        AccountOwners owners = core.mail().owners();
        return new PushSender(
                new PushSubscriptions(
                        new PushEnvironment(
                                node, registry, core.secrets(), forms, owners, core.copy()),
                        new PushCalls(
                                http,
                                new VapidKey(registry, core.secrets(), node.clock()),
                                node.random(),
                                node.meters())),
                new PushedStates(
                        owners,
                        new SendingRights(
                                core.accounts().store().directory(),
                                forms,
                                core.accounts().appPasswords()),
                        new VacationNotes(owners, forms)));
    }

    /** Repeats a real commit of an account with a subscription for other accounts. */
    private static Consumer<AccountId> committing(TestNode node, PushSender sender) {
        AccountOwner owner =
                node.core().mail().owners().owner(node.accounts().find(node.add("ada")));
        owner.executeAll(
                List.of(
                        new Request.SetMetadata(
                                Optional.empty(),
                                Map.of(
                                        PushSubscriptions.MARK,
                                        Optional.of(
                                                Octets.wrap(
                                                        Instant.MAX
                                                                .toString()
                                                                .getBytes(UTF_8)))))));
        var commit = new CompletableFuture<Consumer<AccountId>>();
        node.core()
                .hooks()
                .onCommit((_, entries) ->
                        (base, _) ->
                                commit.complete(
                                        it -> sender.beforeCommit(it, entries).accept(base, true)));
        owner.executeAll(List.of(new Request.Subscribe(new MailboxName("a"))));
        return commit.join();
    }
}
