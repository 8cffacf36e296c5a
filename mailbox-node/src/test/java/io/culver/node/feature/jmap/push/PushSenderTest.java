package io.culver.node.feature.jmap.push;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.accounts.directory.NameForms;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.AccountId;
import io.culver.model.MailboxName;
import io.culver.node.admin.mailbox.MailboxTopic;
import io.culver.node.admin.sieve.VacationNotes;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class PushSenderTest extends PushFixture {
    @Test
    void dropsThePushesOfFurtherAccountsWhileTheStoreHangs() throws Exception {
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
        PushSender sender = sender(hanging);
        Consumer<AccountId> commit = committing(sender);
        try {
            for (int i = 0; i < PushLimits.ACCOUNTS + 3; i++) {
                commit.accept(new AccountId(new UUID(1, i)));
            }
            commit.accept(new AccountId(new UUID(1, 0)));
            reads.acquire(PushLimits.ACCOUNTS);
            assertEquals(3, pushes(node, "dropped"));
        } finally {
            hang.countDown();
        }
        eventually(() -> {
            commit.accept(new AccountId(new UUID(2, 0)));
            return reads.tryAcquire();
        });
    }

    private PushSender sender(Registry registry) {
        MailboxService core = node.core();
        NameForms forms = core.accounts().forms();
        AccountOwners owners = core.mail().owners();
        return new PushSender(
                subscriptionsIn(registry),
                new PushedStates(
                        owners,
                        MailboxTopic.sendingRights(core.accounts()),
                        new VacationNotes(owners, forms)));
    }

    /** Repeats a real commit of an account with a subscription for other accounts. */
    private Consumer<AccountId> committing(PushSender sender) {
        AccountOwner owner =
                node.core().mail().owners().owner(node.accounts().find(node.add("ada")));
        PushMark.OWN.set(owner, clock.instant());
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
