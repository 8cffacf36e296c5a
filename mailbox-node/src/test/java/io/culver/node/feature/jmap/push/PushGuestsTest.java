package io.culver.node.feature.jmap.push;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.MailParts;
import io.culver.mailbox.domain.Request;
import io.culver.model.AccountId;
import io.culver.model.AclIdentifier;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.Right;
import io.culver.model.Rights;
import io.culver.model.RightsChange;
import io.culver.model.login.Identity;
import io.culver.node.admin.account.TestNode;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PushGuestsTest extends PushFixture {
    private AccountId news;

    private void share(TestNode at, Right... rights) {
        var request =
                new Request.SetAcl(
                        MailboxName.INBOX,
                        new AclIdentifier.Anyone(),
                        false,
                        new RightsChange.Replace(Rights.of(rights)));
        MailParts mail = at.core().mail();
        mail.identifiers()
                .change(
                        request,
                        mail.owners().owner(news),
                        new LoginName("news"),
                        mail.owners().owner(news).current(),
                        it -> commit(at, news, it));
    }

    @BeforeEach
    void shareWithEverybody() {
        news = node.accounts().find(node.add("news"));
        share(node, Right.LOOKUP, Right.READ);
    }

    private List<AccountId> listed() {
        return guests.of(news).stream().map(PushGuests.Guest::id).toList();
    }

    private ModSeq lastChange() {
        return node.core().mail().owners().lastChange(news);
    }

    @Test
    @Proof
    void anotherNodePushesToAsManyGuestsAsTheLimitAllows(@TempDir Path data) throws IOException {
        try (var other = new TestNode(data, store, clock)) {
            share(other, Right.LOOKUP, Right.READ, Right.SEEN);
            List<AccountId> all =
                    IntStream.range(0, PushLimits.GUESTS + 2)
                            .mapToObj(it -> subscriber("u" + it).account())
                            .toList();
            long before = lastChange().value();
            all.forEach(guests::enterAll);
            assertEquals(before + 1, lastChange().value());
            assertEquals(all.subList(0, PushLimits.GUESTS), listed());
            share(other, Right.LOOKUP, Right.READ);
            eventually(() -> pushes(other, "refused") == PushLimits.GUESTS);
            assertEquals(0, pushes(other, "dropped"));
            assertEquals(List.of(news), other.core().mail().owners().recentlyUsed());
        }
    }

    @Test
    void anEntryIsRenewedAndExpiresWithTheSubscription() {
        Identity bob = subscriber("bob");
        guests.enterAll(bob.account());
        clock.advance(Duration.ofDays(6));
        expireAt(bob, Instant.MAX);
        guests.enterAll(bob.account());
        clock.advance(Duration.ofDays(6));
        sweep();
        share(node, Right.LOOKUP, Right.READ, Right.SEEN);
        eventually(() -> pushes(node, "refused") == 2);
        assertTrue(stored().contains("push-guests-"));
        clock.advance(Duration.ofDays(2));
        sweep();
        assertFalse(stored().contains("push-guests-"));
    }

    @Test
    void writesNothingWithoutASubscriptionOrWithoutRights() {
        long before = lastChange().value();
        guests.enterAll(node.accounts().find(node.add("eve")));
        share(node);
        guests.enterAll(subscriber("bob").account());
        assertEquals(before + 1, lastChange().value());
        assertEquals(List.of(), listed());
    }

    @Test
    void replacesADamagedRowAndErasesItWithTheAccount() {
        assertTrue(
                store.accounts()
                        .registry()
                        .add(
                                new Registry.Row(
                                        PushSections.GUESTS.of(news).text(),
                                        news.toString(),
                                        Octets.wrap(new byte[] {'{'}))));
        AccountId bob = subscriber("bob").account();
        guests.enterAll(bob);
        assertEquals(List.of(bob), listed());
        node.accounts().deletion().deleteNow(new LoginName("news"));
        assertEquals(List.of(), listed());
    }
}
