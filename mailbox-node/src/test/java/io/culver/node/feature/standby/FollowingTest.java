package io.culver.node.feature.standby;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.PasswordHash;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.CheckpointLimits;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.node.feature.standby.follower.Assignment;
import io.culver.node.feature.standby.follower.Fetchers;
import io.culver.node.feature.standby.follower.NodeFetchers;
import io.culver.node.feature.standby.follower.ReinitWalk;
import io.culver.node.feature.standby.follower.StandbyPass;
import io.culver.node.feature.standby.link.LinkFailure;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.store.LeftOut;
import io.culver.node.feature.standby.store.SiteRows;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.walk.NodeJobs;
import io.culver.node.frame.walk.WalkTopic;
import io.culver.proto.routing.Nodes;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What following costs, and what happens at its bounds. */
class FollowingTest extends FollowedPrimary {
    private Map<String, Integer> callsOfAPass() {
        Map<String, Integer> calls = new ConcurrentHashMap<>();
        standby.onLink =
                (name, _, call) -> {
                    calls.merge(name.substring("Primary.".length()), 1, Integer::sum);
                    return call.get();
                };
        standby.pass();
        return calls;
    }

    @Test
    @Tag("slow")
    void aCallCarriesManyAccountsWithTheirMail() {
        List<AccountId> all = pair(SiteLimits.UNDER_WAY + 1);
        all.forEach(it -> primary.deliver(it, "second"));

        assertEquals(Map.of("changes", 1, "accounts", 5, "confirm", 1), callsOfAPass());
        all.forEach(this::assertSame);
        assertEquals(Map.of("changes", 1, "confirm", 1), callsOfAPass());

        var tooMany =
                Collections.nCopies(
                        SiteLimits.BATCH + 1, new Primary.Wanted(ADA, Optional.empty(), false));
        assertThrows(MailException.class, () -> standby.node.primary().accounts(tooMany));
    }

    @Test
    void mailThatDoesNotFitHasACallOfItsOwn() {
        List<AccountId> all = pair(4);
        all.forEach(it -> primary.deliver(it, text(SiteLimits.BROUGHT_OCTETS)));
        assertEquals(1, callsOfAPass().get("contents"));

        all.forEach(it ->
                primary.deliver(it, it.equals(ADA) ? text(SiteLimits.BROUGHT_CONTENTS) : "small"));
        assertEquals(1, callsOfAPass().get("contents"));
        all.forEach(this::assertSame);
    }

    @Test
    void requestsByItselfWhatABatchLacks() {
        List<AccountId> all = pair(2);
        all.forEach(it -> primary.deliver(it, "second"));
        standby.onLink =
                (name, _, call) ->
                        name.equals("Primary.accounts") ? Optional.of(Map.of()) : call.get();
        standby.pass();
        all.forEach(this::assertSame);
    }

    @Test
    void eachNodeGetsItsAccountsAndOneThatIsBehindStopsTheTime() {
        List<AccountId> all = pair(100);
        all.forEach(it -> primary.deliver(it, "second"));
        Instant before = complete();
        Map<Optional<String>, Integer> shares = new ConcurrentHashMap<>();
        var fifty =
                new Fetchers() {
                    @Override
                    public Optional<String> nodeOf(RecordKey key) {
                        return Optional.of(
                                "node" + key.id().value().getLeastSignificantBits() % 50);
                    }

                    @Override
                    public Assignment.Result take(Assignment batch) {
                        assertEquals(
                                batch,
                                RecordJson.readResult(Assignment.class, RecordJson.write(batch)));
                        shares.put(nodeOf(batch.items().getFirst().key()), batch.items().size());
                        return behind(batch);
                    }
                };
        new StandbyPass(standby.node, SimulatedSite.ALL, fifty).run(_ -> {});
        assertEquals(Collections.nCopies(50, 2), List.copyOf(shares.values()));
        assertEquals(before, complete());
        standby.pass();
        all.forEach(this::assertSame);
    }

    /** A node of version 0.4 does not have the job. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anotherNodeFetchesItsAccountIfItCan(boolean hasJob) throws IOException {
        List<AccountId> all = pair(2);
        all.forEach(it -> primary.deliver(it, "second"));
        standby.elsewhere.add(BOB);
        WalkTopic other = WalkTopic.of(standby.core, Optional.empty());
        if (hasJob) {
            var _ = new NodeFetchers(standby.node, other.accounts().jobs());
        }
        String name = InProcessServerBuilder.generateName();
        var service = standby.core.serving(other.nodeServices().getFirst().bindService());
        Server server = InProcessServerBuilder.forName(name).addService(service).build().start();
        ManagedChannel channel = InProcessChannelBuilder.forName(name).build();
        try {
            NodeJobs jobs =
                    WalkTopic.of(standby.core, Optional.of(Nodes.one(channel))).accounts().jobs();
            new StandbyPass(standby.node, SimulatedSite.ALL, new NodeFetchers(standby.node, jobs))
                    .run(_ -> {});
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
        MeterRegistry meters = standby.core.node().meters();
        assertEquals(
                hasJob ? 1 : 0,
                meters.counter("culver_account_jobs_total", "kind", "site-batch").count());
        assertEquals(clock.instant(), complete());
        assertEquals(List.of(), primary.here.changes().list(_ -> true, 10));
        all.forEach(this::assertSame);
    }

    private static Assignment.Result behind(Assignment batch) {
        List<Assignment.Outcome> all = new ArrayList<>();
        batch.items()
                .forEach(it ->
                        all.add(
                                new Assignment.Outcome(
                                        it.key(), Assignment.Ending.BEHIND, Optional.empty())));
        return new Assignment.Result(all);
    }

    @Test
    void theHighestHeadSurvivesTheWayBetweenNodes() {
        var erased =
                new Assignment.Outcome(
                        RecordKey.of(ADA), Assignment.Ending.COMPLETE, Optional.of(Long.MAX_VALUE));
        var result = new Assignment.Result(List.of(erased));
        assertEquals(
                result, RecordJson.readResult(Assignment.Result.class, RecordJson.write(result)));
    }

    @Test
    void anAccountIsLoadedOnlyForItsCheckpoints() {
        pair(1);
        long before = loads();
        for (int i = 0; i < 5; i++) {
            standby.node.owners().evictAll();
            primary.deliver(ADA, "number " + i);
            primary.expunge(ADA, it -> it.contains("number 2"));
            standby.pass();
        }
        assertEquals(before, loads());
        assertSame(ADA);

        Head first = standby.raw.accountLog().head(ADA).orElseThrow();
        standby.node.owners().evictAll();
        IntStream.range(0, CheckpointLimits.TAIL_ENTRIES + 1)
                .forEach(_ -> primary.deliver(ADA, "more"));
        standby.pass();
        assertTrue(
                standby.raw
                        .accountLog()
                        .head(ADA)
                        .orElseThrow()
                        .checkpoint()
                        .orElseThrow()
                        .seq()
                        .isAfter(first.seq()));
        assertEquals(List.of(), standby.node.owners().verify(ADA).differences());
    }

    private long loads() {
        return standby.core.node().meters().timer("culver_owner_load_seconds").count();
    }

    @ParameterizedTest
    @ValueSource(ints = {20, -20})
    void statesTheEarlierOfBothClocks(int minutesFast) {
        pair(1);
        clock.advance(Duration.ofMinutes(minutesFast));
        standby.pass();
        assertEquals(minutesFast > 0 ? primaryClock.instant() : clock.instant(), complete());
        assertEquals(
                Optional.of(primaryClock.instant()),
                primary.here.rows().standbyReport().complete());
    }

    /** Afterwards, Ada's part has no room for her, and the primary has swept her next changes. */
    private void overflowWithAda() {
        IntStream.iterate(0, it -> it + 1)
                .mapToObj(it -> new RecordKey(RecordKey.Kind.REGISTRY, "site", "n" + it))
                .filter(it -> it.part() == 0)
                .limit(SiteLimits.LEFT_OUT)
                .forEach(this::leaveOut);
        MailboxState inbox = primary.state(ADA).requireMailbox(MailboxName.INBOX);
        primary.execute(
                ADA,
                new Request.RemoveMessages(
                        inbox.id(), inbox.uidValidity(), inbox.messages().uids()));
        primary.deliver(ADA, "second");
        advance(Duration.ofDays(31));
        primary.sweep();
    }

    private void leaveOut(RecordKey key) {
        var row = LeftOut.of(key, Optional.empty(), LeftOut.Cause.FAILED, "", Optional.empty());
        standby.here.rows().updateLeftOut(key, _ -> Optional.of(row));
    }

    @Test
    void followsTheOthersWhileAPartLeavesOutTooMuch() {
        pair(2);
        Instant before = complete();
        overflowWithAda();
        primary.deliver(BOB, "second");
        assertThrows(LinkFailure.class, standby::pass);
        assertEquals(before, complete());
        assertSame(BOB);
        assertEquals(List.of(ADA), primary.here.changes().list(_ -> true, 10));
    }

    @Test
    void reinitFindsWhatIsNotLeftOutAndResumes() {
        pair(2);
        overflowWithAda();
        var walk =
                new ReinitWalk(
                        standby.node, WalkTopic.of(standby.core, Optional.empty()).accounts());
        List<AccountId> kept = new CopyOnWriteArrayList<>();
        Optional<ReinitWalk.Keeper> keeper = Optional.of((account, _) -> kept.add(account));
        standby.meanwhile = _ -> standby.pass();
        var atTheEnd = new SiteRows.Reinit(standby.here.rows().completeness().epoch(), "1023 z");

        standby.here.rows().setReinit(Optional.of(atTheEnd));
        walk.run(keeper, _ -> {});
        assertEquals(List.of(), kept);

        var count = new AtomicLong();
        walk.run(keeper, count::addAndGet);
        walk.run(Optional.empty(), count::addAndGet);
        assertEquals(List.of(ADA), kept);
        assertEquals(1, count.get());
        assertSame(ADA);
    }

    @Test
    @Tag("slow")
    void anInterruptedReinitHasStoredItsPosition() {
        pair(0);
        for (int i = 0; i < 1_000; i++) {
            var entry = new DirectoryEntry(new LoginName("user" + i), id(i), PasswordHash.NONE);
            assertTrue(standby.raw.accounts().directory().add(entry));
        }
        var inSlices = new SiteRows.Reinit(standby.here.rows().completeness().epoch(), "0000");
        standby.here.rows().setReinit(Optional.of(inSlices));
        var walk =
                new ReinitWalk(
                        standby.node, WalkTopic.of(standby.core, Optional.empty()).accounts());
        LongConsumer interrupt =
                _ -> {
                    if (!standby.here.rows().reinit().orElseThrow().equals(inSlices)) {
                        throw new CancellationException();
                    }
                };
        assertThrows(CancellationException.class, () -> walk.run(Optional.empty(), interrupt));

        standby.onLink =
                (_, _, _) -> {
                    throw new LinkFailure("cut");
                };
        walk.run(Optional.empty(), _ -> {});
        assertThrows(MailException.class, () -> walk.run(Optional.empty(), _ -> {}));
    }

    @Test
    void scansAdjacentSlicesTogether() {
        List<List<Object>> scanned = new ArrayList<>();
        primary.onStore =
                (name, arguments, call) -> {
                    if (name.equals("Registry.forEach")) {
                        scanned.add(arguments.subList(0, 2));
                    }
                    return call.get();
                };
        primary.node.records().keys(slices(0, 1, 2, 4, 7, 8), _ -> {});
        assertEquals(List.of(slices(0, 2), slices(4, 4), slices(7, 8)), scanned);
    }

    private static List<DirectorySlice> slices(int... indexes) {
        return IntStream.of(indexes).mapToObj(DirectorySlice::new).toList();
    }
}
