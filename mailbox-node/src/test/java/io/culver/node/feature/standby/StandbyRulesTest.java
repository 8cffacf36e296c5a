package io.culver.node.feature.standby;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.Registry;
import io.culver.accounts.store.StoredCredential;
import io.culver.mailbox.codec.meta.ContentBlob;
import io.culver.mailbox.contents.Upload;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewLife;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.ingest.ChunkFormat;
import io.culver.mailbox.receiver.StoredPositions;
import io.culver.mailbox.store.LogPositions;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.Flags;
import io.culver.model.Life;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.Octets;
import io.culver.model.Uid;
import io.culver.node.feature.standby.follower.Comparison;
import io.culver.node.feature.standby.link.LinkFailure;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.link.SiteRole;
import io.culver.node.feature.standby.link.Unsent;
import io.culver.node.feature.standby.store.Completeness;
import io.culver.node.feature.standby.store.LeftOut;
import io.culver.runtime.Parallel;
import io.culver.testkit.Eventually;
import io.culver.testkit.ManualClock;
import io.culver.testkit.proof.Proof;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a standby does with a primary that is damaged, hostile or far ahead. */
class StandbyRulesTest {
    private static final AccountId ADA = new AccountId(new UUID(1, 1));
    private static final AccountId BOB = new AccountId(new UUID(2, 2));

    private final ManualClock clock = new ManualClock();
    private final ManualClock primaryClock = new ManualClock();
    private final SimulatedSite primary = new SimulatedSite(primaryClock, 1);
    private final SimulatedSite standby = new SimulatedSite(clock, 2);

    @BeforeEach
    void pair() {
        advance(Duration.ofDays(300));
        primary.add(ADA, "ada");
        primary.add(BOB, "bob");
        primary.deliver(ADA, "first");
        standby.follow(primary, primary.asPrimary.add("other"));
        advance(Duration.ofSeconds(1));
        standby.catchUp();
    }

    @AfterEach
    void close() {
        primary.close();
        standby.close();
    }

    private void advance(Duration time) {
        clock.advance(time);
        primaryClock.advance(time);
    }

    private List<String> texts(AccountId account) {
        return standby.texts(account, standby.state(account));
    }

    private Optional<Instant> complete() {
        return standby.here.rows().completeness().time();
    }

    private List<LeftOut> leftOut() {
        return standby.here.rows().allLeftOut().toList();
    }

    /** Ada keeps her time, and Bob's mail goes on. */
    private void assertOnlyAdaIsLeftOut(String reason) {
        Optional<Instant> before = complete();
        primary.deliver(BOB, "later");
        advance(Duration.ofSeconds(1));
        standby.pass();
        standby.pass();
        assertEquals(List.of("ada"), leftOut().stream().map(LeftOut::name).toList());
        assertTrue(leftOut().getFirst().reason().contains(reason), leftOut()::toString);
        assertEquals(before, leftOut().getFirst().complete());
        assertEquals(Optional.of(clock.instant()), complete());
        assertEquals(List.of("later"), texts(BOB));
        assertThrows(MailException.class, () -> primary.asPrimary.demote(() -> {}));
    }

    private void expungeAll() {
        MailboxState inbox = primary.state(ADA).requireMailbox(MailboxName.INBOX);
        primary.execute(
                ADA,
                new Request.RemoveMessages(
                        inbox.id(), inbox.uidValidity(), inbox.messages().uids()));
    }

    @ParameterizedTest
    @ValueSource(ints = {-40, -3, 1, 40})
    void refusesEntriesWithFalseDates(int days) {
        primaryClock.advance(Duration.ofDays(days));
        expungeAll();
        assertThrows(LinkFailure.class, standby::pass);
        primaryClock.advance(Duration.ofDays(-days));
        assertOnlyAdaIsLeftOut("has dated a change");
        standby.sweep();
        assertEquals(List.of("first"), texts(ADA));
    }

    @Test
    void losesNoHistoryToItsOwnClock() {
        Instant before = clock.instant();
        advance(Duration.ofSeconds(1));
        expungeAll();
        standby.pass();
        clock.advance(Duration.ofDays(40));
        assertThrows(LinkFailure.class, standby::pass);
        standby.sweep();
        assertEquals(
                List.of("first"),
                standby.texts(ADA, standby.node.owners().shipped(ADA).at(before)));
    }

    @Test
    void deletesWhatIsBeyondItsHistory() {
        expungeAll();
        primary.core.accounts().accounts().deletion().delete(new LoginName("bob"));
        standby.pass();
        for (int days : List.of(34, 2)) {
            advance(Duration.ofDays(days));
            standby.pass();
            standby.sweep();
            assertEquals(
                    days == 2,
                    standby.raw.messages().get(ADA, List.of(new EmailId(1))).found().isEmpty());
            assertEquals(days == 2, standby.raw.accountLog().head(BOB).isEmpty());
        }
    }

    @Test
    void namesWhatWasSweptWhileItWasAwayForAMonth() {
        expungeAll();
        primary.deliver(ADA, "second");
        advance(Duration.ofDays(31));
        primary.sweep();
        assertOnlyAdaIsLeftOut("no longer has");
        assertEquals(List.of("first"), texts(ADA));
        standby.asStandby
                .toDiscard(Optional.empty())
                .forEach(it -> standby.asStandby.discard(it, false));
        standby.pass();
        assertEquals(List.of(), leftOut());
        assertEquals(List.of("second"), texts(ADA));
    }

    @Test
    void namesAnAccountWithWrongOctetsUntilTheyAreRight() {
        primary.deliver(ADA, "second");
        primary.deliver(ADA, "third");
        BlobId blob = ContentBlob.of(ADA, new EmailId(2));
        Octets right = primary.raw.blobs().getUnencrypted(blob, 0);
        primary.raw
                .blobs()
                .putUnencrypted(
                        blob,
                        0,
                        ChunkFormat.encode(
                                blob, 0, "forged".getBytes(StandardCharsets.US_ASCII), 6));
        assertOnlyAdaIsLeftOut("lacks 1 messages");
        assertEquals("third", standby.text(ADA, new EmailId(3)));
        primary.raw.blobs().putUnencrypted(blob, 0, right);
        standby.pass();
        assertEquals(List.of(), leftOut());
        assertEquals(List.of("first", "second", "third"), texts(ADA));
    }

    @Test
    void keepsItsOwnOctetsOfAStoredMessage() {
        Upload forged = primary.core.mail().appends().beginContents(ADA, new EmailId(1), 1);
        forged.start(new DataSize(5), Flags.NONE, Optional.empty());
        forged.write(ByteBuffer.wrap("other".getBytes(StandardCharsets.US_ASCII)));
        primary.execute(ADA, new Request.AppendMessages(MailboxName.INBOX, forged.store()));
        standby.pass();
        assertEquals("other", primary.text(ADA, new EmailId(1)));
        assertEquals(List.of("first", "first"), texts(ADA));
    }

    @Test
    @Proof
    void dropsNoHistoryForAFlood() {
        Instant before = clock.instant();
        advance(Duration.ofSeconds(1));
        expungeAll();
        for (int i = 0; i < 1_034; i++) {
            primary.core.mail().lives().begin(ADA, Optional.empty());
            standby.pass();
        }
        assertEquals(List.of(), leftOut());
        assertEquals(
                List.of("first"),
                standby.texts(ADA, standby.node.owners().shipped(ADA).at(before)));
    }

    @Test
    void refusesALifeThatTakesEmailIdsBack() {
        var one = new EmailId(1);
        var _ =
                primary.node
                        .owners()
                        .wholeState(ADA)
                        .beginLife(
                                primary.raw.accountLog().head(ADA).orElseThrow(),
                                state -> {
                                    Change.LifeBegun it =
                                            NewLife.of(
                                                    state, state.counters(), true, clock.instant());
                                    return new Change.LifeBegun(
                                            new Life(
                                                    state.seq(), it.life().first(), one, one, true),
                                            it.nextMailbox(),
                                            it.renewed(),
                                            0);
                                },
                                _ -> {});
        assertOnlyAdaIsLeftOut("out of turn");
    }

    @Test
    void namesAnAccountUntilItsInterruptedNewCopyIsWhole() {
        standby.asStandby
                .toDiscard(Optional.of(new LoginName("ada")))
                .forEach(it -> standby.asStandby.discard(it, false));
        standby.onStore =
                (name, _, call) -> {
                    Optional<Object> result = call.get();
                    if (name.equals("AccountLog.delete") || name.equals("AccountLog.restart")) {
                        throw new CancellationException();
                    }
                    return result;
                };
        for (int i = 0; i < 2; i++) {
            assertThrows(CancellationException.class, standby::pass);
            assertEquals(Optional.empty(), leftOut().getFirst().complete());
        }
        standby.pass();
        assertEquals(List.of(), leftOut());
        assertEquals(List.of("first"), texts(ADA));
    }

    @Test
    void writesNoLocalRowForItsPrimary() {
        primary.here.changes().add(new RecordKey(RecordKey.Kind.REGISTRY, "site", "role"));
        standby.onLink =
                (name, _, call) ->
                        name.equals("Primary.row") ? Optional.of(Optional.empty()) : call.get();
        standby.pass();
        assertEquals(SiteRole.STANDBY, standby.here.site().current().role());
        assertEquals("This record is not shipped", leftOut().getFirst().reason());
    }

    @Test
    void refusesANewerPrimary() {
        Optional<Instant> before = complete();
        advance(Duration.ofSeconds(1));
        standby.onLink =
                (_, _, call) ->
                        call.get()
                                .map(result ->
                                        result
                                                        instanceof
                                                        Primary.Changes(
                                                                var it,
                                                                var passes,
                                                                var pending,
                                                                _)
                                                ? new Primary.Changes(
                                                        new Primary.State(
                                                                it.role(),
                                                                it.term(),
                                                                it.demotion(),
                                                                it.time(),
                                                                it.release() + 1,
                                                                it.keyProbe(),
                                                                false,
                                                                false,
                                                                it.mark(),
                                                                it.gap()),
                                                        passes,
                                                        pending,
                                                        true)
                                                : result);
        assertThrows(LinkFailure.class, standby::pass);
        assertEquals(before, complete());
        assertEquals(
                Optional.of("The primary runs a newer release: upgrade the standby"),
                standby.here.rows().completeness().trouble());
    }

    @Test
    void keepsItsTimeWhileItsDiskIsFull() {
        Optional<Instant> before = complete();
        primary.deliver(ADA, "second");
        advance(Duration.ofSeconds(1));
        standby.onStore =
                (name, _, call) -> {
                    if (name.matches(".*\\.(put.*|append|add|replace)")) {
                        throw new MailException(MailError.UNAVAILABLE, "The disk is full");
                    }
                    return call.get();
                };
        assertThrows(MailException.class, standby::pass);
        assertEquals(before, complete());
        standby.onStore = Hook.NONE;
        standby.pass();
        assertEquals(List.of("first", "second"), texts(ADA));
    }

    @Test
    void keepsItsTimeWithTooManyExceptions() {
        Optional<Instant> before = complete();
        advance(Duration.ofSeconds(1));
        IntStream.iterate(0, it -> it + 1)
                .mapToObj(it -> new RecordKey(RecordKey.Kind.REGISTRY, "site", "n" + it))
                .filter(it -> it.part() == 0)
                .limit(SiteLimits.LEFT_OUT + 2L * SiteLimits.AT_ONCE)
                .forEach(primary.here.changes()::add);
        assertEquals(
                "Too many accounts are left out",
                assertThrows(LinkFailure.class, standby::pass).getMessage());
        assertEquals(before, complete());
    }

    @Test
    void mendsAndCountsWhatNoPositionLists() {
        var row = new Registry.Row("administrator", "eve", Octets.wrap(new byte[] {1}));
        assertTrue(standby.raw.accounts().registry().add(row));
        assertTrue(
                primary.raw
                        .accounts()
                        .credentials()
                        .add(ADA, new StoredCredential("app", row.value())));
        for (int i = 0; i < Completeness.STEPS; i++) {
            advance(Duration.ofMinutes(11));
            assertTrue(new Comparison(standby.node).step(SimulatedSite.ALL));
            standby.pass();
        }
        assertEquals(
                Optional.empty(),
                standby.raw.accounts().registry().find(row.section(), row.name()));
        assertEquals(1, standby.raw.accounts().credentials().list(ADA).size());
        assertEquals(
                2, standby.core.node().meters().counter("culver_site_differences_total").count());
    }

    @Test
    @Tag("slow")
    void followsArchivesAndLargeMessages() {
        primary.deliver(ADA, "Subject: large\r\n\r\n" + "line of text\r\n".repeat(400_000));
        for (int i = 0; i < 7_000; i++) {
            primary.execute(
                    ADA,
                    i % 2 == 0
                            ? new Request.Subscribe(MailboxName.INBOX)
                            : new Request.Unsubscribe(MailboxName.INBOX));
        }
        Eventually.eventually(
                () -> primary.raw.accountLog().head(ADA).orElseThrow().floor().value() > 0);
        standby.catchUp();
        assertEquals(primary.state(ADA).counters(), standby.state(ADA).counters());
        assertTrue(primary.texts(ADA, primary.state(ADA)).equals(texts(ADA)));
        assertEquals(List.of(), standby.node.owners().verify(ADA).differences());
    }

    @Test
    void movesThePositionsOfReceiversUp() {
        var lessons =
                new StoredPositions(
                        LogPositions.Receiver.SPAM_FILTER, primary.raw.positions(), new Random(1));
        lessons.expect(ADA, primary.state(ADA).seq());
        primary.deliver(ADA, "second");
        standby.pass();
        assertEquals(primary.node.records().unsent(ADA), standby.node.records().unsent(ADA));
        assertNotEquals(Unsent.NOTHING, standby.node.records().unsent(ADA));
        lessons.forget(ADA, lessons.find(ADA).orElseThrow());
        new Comparison(standby.node).moveReceivers(_ -> true);
        assertEquals(Unsent.NOTHING, standby.node.records().unsent(ADA));
    }

    @Test
    @Tag("slow")
    void idlePassesDoNotGrowWithTheAccounts() {
        List<String> few = callsOfAPass();
        IntStream.range(3, 300)
                .forEach(it -> primary.add(new AccountId(new UUID(it, it)), "user" + it));
        standby.catchUp();
        assertEquals(299, standby.accounts().size());
        assertEquals(few, callsOfAPass());
    }

    private List<String> callsOfAPass() {
        List<String> calls = new ArrayList<>();
        Thread own = Thread.currentThread();
        standby.onStore =
                (name, _, call) -> {
                    if (Thread.currentThread().equals(own) && !name.equals("Registry.find")) {
                        calls.add(name);
                    }
                    return call.get();
                };
        primary.onStore = standby.onStore;
        Parallel.inTurn(standby::pass);
        return List.copyOf(calls);
    }

    @Test
    void renewsUidValidityOnRequestAndWithoutRoom() {
        AccountState state = primary.state(ADA);
        MailboxState inbox = state.requireMailbox(MailboxName.INBOX);
        var full =
                new MailboxState(
                        inbox.id(),
                        inbox.name(),
                        inbox.uidValidity(),
                        new Uid(Integer.MAX_VALUE - 5L),
                        inbox.highestModSeq(),
                        inbox.keywords(),
                        inbox.use(),
                        inbox.annotations(),
                        inbox.acl(),
                        inbox.ownSeen(),
                        inbox.messages());
        assertTrue(
                NewLife.afterPromotion(
                                AccountState.of(
                                        state.counters(),
                                        List.of(full),
                                        List.of(),
                                        Map.of(),
                                        state.annotations(),
                                        state.window()),
                                false,
                                false,
                                clock.instant())
                        .life()
                        .renews());
        standby.asStandby.setPaused(true);
        standby.asStandby.force(true);
        assertTrue(
                standby.node
                        .here()
                        .plainAccounts()
                        .registry()
                        .find("journal-loss", "last")
                        .isPresent());
        assertNotEquals(
                inbox.uidValidity(),
                standby.state(ADA).requireMailbox(MailboxName.INBOX).uidValidity());
    }
}
