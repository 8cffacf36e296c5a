package io.culver.mailbox.owner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Answer;
import io.culver.mailbox.domain.OpWindow;
import io.culver.mailbox.domain.Outline;
import io.culver.mailbox.domain.RandomRequests;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.limits.MemoryLimits;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.AnnotationName;
import io.culver.model.AppendResult;
import io.culver.model.Attempt;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.OpId;
import io.culver.model.QuotaLimits;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.model.sieve.SeenIds;
import io.culver.testkit.Eventually;
import io.culver.testkit.ManualClock;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Deliveries to accounts that are not in memory. */
class OutlineTest {
    private static final AccountId ACCOUNT = OwnerRig.ACCOUNT;
    private static final int STEPS = 300;

    private final ManualClock clock = new ManualClock();
    private final OwnerRig rig = new OwnerRig(1).with(clock);

    /** Equal hashes of the last entries mean that both logs have the same octets. */
    @RepeatedTest(3)
    void nodesThatComeAndGoWriteTheSameLogAsOneThatHasTheWholeAccount(RepetitionInfo seed) {
        var random = new Random(seed.getCurrentRepetition());
        var requests = new RandomRequests(random);
        var reference = new OwnerRig(2).with(clock);
        AccountOwner whole = reference.owner();
        AccountOwners[] nodes = {rig.node(), rig.node()};
        List<Map.Entry<OpId, Request>> sent = new ArrayList<>();
        for (int i = 0; i < STEPS; i++) {
            clock.advance(
                    Duration.ofSeconds(random.nextInt(20) == 0 ? 1_500 : random.nextInt(200)));
            AccountState state = whole.current();
            var next =
                    random.nextInt(10) == 0 && !sent.isEmpty()
                            ? sent.get(Math.max(0, sent.size() - 1 - random.nextInt(30)))
                            : Map.entry(rig.newOp(), request(random, requests, state));
            sent.add(next);
            var attempt = new Attempt(next.getKey(), random.nextInt(20) == 0);
            int at = random.nextInt(nodes.length);

            assertEquals(
                    outcome(whole, attempt, next.getValue()),
                    outcome(nodes[at].owner(ACCOUNT), attempt, next.getValue()));
            assertEquals(head(reference).hash(), head(rig).hash());

            if (nodes[at].owner(ACCOUNT).isLoaded() || random.nextInt(3) == 0) {
                if (random.nextInt(10) > 0) {
                    nodes[at].close();
                }
                nodes[at] = rig.node();
            }
            stored().ifPresent(it -> assertOutlineOf(whole.current(), it.outline()));
        }
        States.assertSame(whole.current(), rig.owner().current());
        assertTrue(loads() < STEPS * 2 / 3, loads() + " loads");
    }

    private Request request(Random random, RandomRequests requests, AccountState state) {
        int draw = random.nextInt(100);
        if (draw < 3) {
            long room = state.messageCount() + random.nextInt(60);
            return new Request.SetQuota(
                    Map.of(
                            QuotaResource.MESSAGE,
                            new QuotaSetting.AtMost(room),
                            QuotaResource.STORAGE,
                            new QuotaSetting.AtMost(
                                    state.quota(QuotaLimits.NONE)
                                                    .usage()
                                                    .getOrDefault(QuotaResource.STORAGE, 0L)
                                            + random.nextInt(20_000))));
        }
        if (draw < 8) {
            return new Request.RememberIds(
                    Map.of(SeenIds.key("id" + draw), clock.instant().plusSeconds(3_000)),
                    clock.instant(),
                    false);
        }
        if (draw < 10) {
            return new Request.SetMetadata(
                    Optional.of(MailboxName.INBOX),
                    Map.of(
                            AnnotationName.SHARED_SEEN,
                            Optional.of(
                                    Octets.wrap(
                                            String.valueOf(random.nextBoolean())
                                                    .getBytes(StandardCharsets.US_ASCII)))));
        }
        Request request = requests.next(state);
        while (draw < 70
                && !Outline.mayDecide(Attempt.first(rig.newOp()), new Actor.Owner(), request)) {
            request = requests.next(state);
        }
        return request;
    }

    private static Object outcome(AccountOwner owner, Attempt attempt, Request request) {
        try {
            return owner.execute(attempt, request);
        } catch (MailException refusal) {
            return refusal.error() + ": " + refusal.getMessage();
        }
    }

    private static void assertOutlineOf(AccountState whole, Outline outline) {
        Outline expected = Outline.of(whole);
        States.assertSame(expected.state(), outline.state());
        assertEquals(whole.quota(QuotaLimits.NONE), outline.state().quota(QuotaLimits.NONE));
        assertTrue(outline.ops().digests().containsAll(expected.ops().digests()));
        for (OpWindow.Remembered it : whole.window().toList()) {
            assertFalse(
                    outline.decides(
                            Attempt.first(it.op()),
                            new Actor.Owner(),
                            new Request.ReserveEmailIds(1)));
        }
    }

    @Test
    void anEvictedAccountIsNotLoadedForDeliveries() {
        AccountOwners node = rig.node(new DataSize(1));
        rig.create(node.owner(ACCOUNT), "a");
        rig.append(node.owner(ACCOUNT), "a", 1);
        var _ = node.owner(new AccountId(new UUID(2, 2)));
        Eventually.eventually(() -> stored().isPresent());
        long before = loads();
        long next = stored().orElseThrow().outline().state().nextEmail().value();

        for (int i = 0; i < 20; i++) {
            rig.append(rig.owner(), "a", 1);
        }

        assertEquals(before, loads());
        assertEquals(new EmailId(next + 2 * 20), rig.owner().current().nextEmail());
    }

    @Test
    void anAccountThatOnlyGetsMailHasCheckpoints() {
        var bounds = new LogBounds(16, 16, 32);
        rig.bounded(bounds);
        int deliveries = 3 * bounds.tailEntries();
        store();
        long before = loads();

        for (int i = 0; i < deliveries; i++) {
            try (AccountOwners node = rig.node()) {
                rig.append(node.owner(ACCOUNT), "a", 1);
            }
            Head head = head(rig);
            long tail = head.seq().value() - head.checkpoint().orElseThrow().seq().value();
            assertTrue(tail <= bounds.tailEntries() + 2, tail + " entries");
        }

        assertEquals(6, loads() - before);
    }

    @Test
    void largeEntriesCauseACheckpointSooner() {
        store();
        Head before = head(rig);

        for (int i = 0; i < 10; i++) {
            try (AccountOwners node = rig.node()) {
                rig.append(node.owner(ACCOUNT), "a", MailboxLimits.APPEND_MESSAGES);
            }
        }

        assertNotEquals(before.checkpoint(), head(rig).checkpoint());
    }

    @Test
    void anAccountThatIsLoadedDuringTheCommitHasTheMessage() throws InterruptedException {
        store();
        var log = new GatedLog(rig.log());
        AccountOwners node = rig.withLog(_ -> log).node();
        AccountOwner owner = node.owner(ACCOUNT);
        var request =
                new Request.AppendMessages(
                        new MailboxName("a"), List.of(OwnerRig.message(owner.newEmailIds(1))));
        var notified = new AtomicReference<>(ModSeq.ZERO);
        node.listeners().listen(ACCOUNT, (seq, _) -> notified.set(seq));
        log.shut();
        Thread delivery = Thread.startVirtualThread(() -> owner.execute(rig.newOp(), request));
        Eventually.eventually(log::someoneWaits);

        assertEquals(1, owner.cached().messageCount());
        log.open();
        delivery.join();

        States.assertSame(rig.owner().current(), owner.cached());
        assertEquals(2, owner.cached().messageCount());
        assertEquals(head(rig).seq(), notified.get());
    }

    @Test
    void listenersLearnOfDeliveriesAndOfWhatOtherNodesChangedBefore() {
        store();
        AccountOwners node = rig.node();
        rig.append(node.owner(ACCOUNT), "a", 1);
        var other = (Answer.Created) rig.create(rig.owner(), "b");
        Map<MailboxId, ModSeq> notified = new HashMap<>();
        node.listeners()
                .listen(
                        ACCOUNT,
                        (seq, mailboxes) -> mailboxes.forEach(it -> notified.put(it, seq)));
        long before = loads();

        AppendResult delivered = rig.append(node.owner(ACCOUNT), "a", 1);

        assertEquals(
                Map.of(other.mailbox(), other.modSeq(), delivered.mailbox(), head(rig).seq()),
                notified);
        assertEquals(before, loads());
    }

    @Test
    void aDamagedOutlineIsReplaced() {
        store();
        byte[] octets =
                rig.log().outlinedHead(ACCOUNT).orElseThrow().outline().orElseThrow().toArray();
        octets[octets.length / 2] ^= 1;
        rig.log().putOutline(ACCOUNT, head(rig), Octets.wrap(octets));

        try (AccountOwners node = rig.node()) {
            assertEquals(UidSet.of(new Uid(2)), rig.append(node.owner(ACCOUNT), "a", 1).uids());
        }

        assertEquals(2, stored().orElseThrow().outline().state().messageCount());
    }

    @Test
    @Tag("slow")
    void anAccountWhoseOutlineOutgrowsTheLimitIsLoaded() {
        store();
        AccountOwner owner = rig.owner();
        for (int i = 0; i < MemoryLimits.OUTLINE_OCTETS / 200; i++) {
            rig.create(owner, i + "x".repeat(200));
        }

        assertEquals(Optional.empty(), stored());
        assertEquals(UidSet.of(new Uid(2)), rig.append(rig.owner(), "a", 1).uids());
    }

    private void store() {
        try (AccountOwners node = rig.node()) {
            rig.create(node.owner(ACCOUNT), "a");
            rig.append(node.owner(ACCOUNT), "a", 1);
        }
    }

    private Optional<OutlinedAccount> stored() {
        return OutlinedAccount.of(ACCOUNT, rig.log().outlinedHead(ACCOUNT).orElseThrow());
    }

    private static Head head(OwnerRig of) {
        return of.log().head(ACCOUNT).orElseThrow();
    }

    private long loads() {
        return rig.meters().timer("culver_owner_load_seconds").count();
    }
}
