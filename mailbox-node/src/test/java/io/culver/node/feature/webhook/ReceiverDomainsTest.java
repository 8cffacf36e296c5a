package io.culver.node.feature.webhook;

import static io.culver.node.feature.webhook.EventNode.domain;
import static io.culver.node.feature.webhook.EventNode.subjects;
import static io.culver.node.feature.webhook.EventNode.told;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.AclIdentifier;
import io.culver.model.Actor;
import io.culver.model.DomainName;
import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.Rights;
import io.culver.model.RightsChange;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.node.frame.access.Access;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Right;
import io.culver.testkit.ManualClock;
import io.culver.testkit.net.WebhookServer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A receiver of one domain gets nothing of another one. */
class ReceiverDomainsTest {
    private final ManualClock clock = new ManualClock();
    private final Store store = MemoryStore.open();
    private final EventNode node = new EventNode(store, clock);
    private final AccountId ada = node.add("ada@a.example");
    private final List<WebhookServer.Call> calls = new CopyOnWriteArrayList<>();
    private final WebhookServer server = new WebhookServer(this::accept);

    private int accept(WebhookServer.Call call, Object exchange) {
        calls.add(call);
        return 204;
    }

    @AfterEach
    void stop() {
        node.close();
        server.close();
    }

    private List<Event> received() {
        return calls.stream().flatMap(it -> EventNode.events(it).stream()).toList();
    }

    private static MailError refusal(Runnable call) {
        return assertThrows(MailException.class, call::run).error();
    }

    private void rename(String from, String to) {
        clock.advance(Duration.ofMillis(1));
        node.accounts().rename(new LoginName(from), new LoginName(to), false);
    }

    @Test
    void aReceiverOfADomainGetsWhatHappenedWhileTheAccountWasInIt() throws Exception {
        node.addFetching("panel", "a.example");
        node.addFetching("panel", "b.example");
        AccountId bob = node.add("bob@b.example");
        node.accounts()
                .names()
                .addAlias(new LoginName("bob@b.example"), new LoginName("bob@a.example"));

        node.deliver(bob, "by an alias");
        node.deliver(ada, "in a");
        rename("ada@a.example", "ada@b.example");
        node.deliver(ada, "in b");
        rename("ada@b.example", "lovelace@a.example");
        node.deliver(ada, "in a again");

        try (var a = new Follower(node, "panel", "a.example");
                var b = new Follower(node, "panel", "b.example")) {
            assertEquals(
                    List.of("lovelace@a.example in a", "lovelace@a.example in a again"),
                    subjects(a.take(2)));
            assertEquals(
                    Set.of("bob@b.example by an alias", "ada@b.example in b"),
                    Set.copyOf(subjects(b.take(2))));
        }
    }

    @Test
    void whatAGuestDoesBelongsToTheOwnersDomain() throws Exception {
        AccountId bob = node.add("bob@b.example");
        var guest = new AclIdentifier.User(new LoginName("bob@b.example"), Optional.of(bob));
        node.execute(
                ada,
                new Request.SetAcl(
                        MailboxName.INBOX, guest, false, new RightsChange.Add(Rights.ALL)));
        node.deliver(ada, "shared");
        node.addFetching("panel", "b.example");
        node.addCalled("panel", "a.example", server.start());

        var flagged = new FlagChange.Add(Flags.of(Flag.FLAGGED));
        node.owners()
                .owner(ada)
                .execute(
                        EventNode.newAttempt(),
                        new Actor.Guest(bob),
                        new Request.StoreFlags(
                                node.mailbox(ada, "INBOX").id(), UidSet.of(new Uid(1)), flagged));
        node.awaitNoBacklog("panel", "a.example");

        assertEquals(0, node.show("panel", "b.example").waitingAccounts());
        assertEquals(List.of("flagged INBOX 1"), told(received()));
        String body = calls.getFirst().body();
        assertFalse(body.contains("b.example") || body.contains(bob.toString()), body);
    }

    @Test
    void anAccountThatAnEarlierVersionRenamedIsSearchedFor() throws Exception {
        node.addCalled("panel", "", server.start());
        DirectoryEntry entry = node.accounts().names().entry(new LoginName("ada@a.example"));
        var _ =
                store.accounts()
                        .directory()
                        .replace(entry, entry.with(new LoginName("king@a.example"), Set.of()));

        node.deliver(ada, "one");
        node.awaitNoBacklog("panel", "");

        assertEquals(List.of("king@a.example one"), subjects(received()));
    }

    @Test
    void anAdministratorOfOneDomainKnowsOnlyItsReceivers() {
        node.addFetching("all", "");
        node.addFetching("panel", "b.example");
        var caller =
                new Caller(
                        "admin",
                        Optional.empty(),
                        Optional.empty(),
                        Set.of(Right.TOKEN, Right.LOOKUP, Right.CONTENT),
                        Set.of(new DomainName("a.example")),
                        false,
                        Optional.empty());
        Call<WebhookTopic> on = node.callBy(caller);
        Access access = node.access.access();
        var sameName =
                new AddReceiver(
                        new ReceiverName("panel"),
                        domain("a.example"),
                        List.of(),
                        Optional.empty());

        access.check(sameName, caller);
        sameName.run(on);

        assertEquals(
                List.of(domain("a.example")),
                new ListReceivers()
                        .run(on).receivers().stream().map(ListReceivers.Listed::domain).toList());
        assertEquals(
                MailError.PERMISSION_DENIED,
                refusal(() ->
                        access.check(
                                new FollowEvents(
                                        new ReceiverName("all"), domain(""), Optional.empty()),
                                caller)));
        assertEquals(
                MailError.NO_SUCH_ACCOUNT,
                refusal(() ->
                        access.check(
                                new FollowEvents(
                                        new ReceiverName("panel"),
                                        domain("b.example"),
                                        Optional.empty()),
                                caller)));
    }
}
