package io.culver.node.feature.standby;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.store.AppendOutcome;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.node.feature.standby.follower.Comparison;
import io.culver.node.feature.standby.follower.StandbyPass;
import io.culver.node.feature.standby.link.Invitation;
import io.culver.node.feature.standby.link.LinkFailure;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.SiteRole;
import io.culver.node.feature.standby.store.Site;
import io.culver.runtime.Parallel;
import io.culver.testkit.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Executors;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Two installations with Culver's own logs, passes and commands. A seed decides what users do
 * between any two steps of a pass, where the link breaks, and where a process dies.
 */
final class SiteSimulation {
    static final Set<String> WRITES =
            Set.of(
                    "add",
                    "replace",
                    "delete",
                    "deleteIf",
                    "append",
                    "restart",
                    "setStatus",
                    "close",
                    "create",
                    "put",
                    "putAll",
                    "putDeletion",
                    "forgetDeletion",
                    "swap",
                    "swapBeforeCommit");

    /** Passes through all handlers, as the end of a process does. */
    static final class Kill extends Error {
        private static final long serialVersionUID = 1L;
    }

    private final ManualClock clock = new ManualClock();
    private final RandomGenerator random;
    private final WeakerRule rule;
    private final Witness witness;
    private final Users users;
    private final Thread own = Thread.currentThread();
    private final List<PausedCommit> paused = new ArrayList<>();
    private final Map<String, Integer> seen;

    /** For the report of a failure: a seed does not decide when checkpoints end. */
    private final List<Object> story = new ArrayList<>();

    private SimulatedSite primary;
    private SimulatedSite standby;
    private Instant paired = Instant.MAX;

    /**
     * Whether faults happen now, whether users act between the steps, and whether accounts may be
     * deleted.
     */
    private boolean isUnkind;

    private boolean isBusy;
    private int passes;
    private boolean deletes = true;

    private SiteSimulation(long seed, WeakerRule rule, Map<String, Integer> seen) {
        this.rule = rule;
        this.seen = seen;
        random = new SplittableRandom(seed);
        witness = new Witness(rule);
        users = new Users(random, clock, witness);
        clock.advance(Duration.ofDays(300));
        primary = new SimulatedSite(clock, random.nextLong());
        standby = new SimulatedSite(clock, random.nextLong());
    }

    /**
     * Fails with the invariant that does not hold.
     *
     * @param seen counts what has happened
     */
    static void run(long seed, WeakerRule rule, Map<String, Integer> seen) {
        var it = new SiteSimulation(seed, rule, seen);
        try (SimulatedSite _ = it.primary;
                SimulatedSite _ = it.standby) {
            Parallel.inTurn(it::run);
        } catch (AssertionError | RuntimeException failure) {
            if (rule == WeakerRule.NONE) {
                it.story.forEach(System.out::println);
            }
            throw new AssertionError("seed " + seed + ": " + failure, failure);
        } finally {
            it.paused.forEach(PausedCommit::finish);
        }
    }

    private void run() {
        List.of(primary, standby).forEach(this::connect);
        act(primary, 12, true);
        if (random.nextBoolean()) {
            clock.advance(Duration.ofDays(random.nextInt(10, 20)));
            act(primary, 4, true);
            primary.sweep();
        }
        pair();
        settle();
        do {
            work();
            if (random.nextBoolean()) {
                switchOver();
            } else if (!force()) {
                return;
            }
        } while (random.nextInt(4) == 0);
        if (random.nextInt(3) == 0) {
            work();
            attack();
        }
    }

    private void count(String event) {
        story.add(event);
        seen.merge(event, 1, Integer::sum);
    }

    private void connect(SimulatedSite site) {
        site.meanwhile =
                time -> {
                    clock.advance(time);
                    if (site.here.site().known().role() == SiteRole.STANDBY) {
                        site.pass();
                    }
                };
        site.onStore =
                (name, _, call) -> {
                    if (!Thread.currentThread().equals(own)
                            || !WRITES.contains(name.substring(name.indexOf('.') + 1))) {
                        return call.get();
                    }
                    if (name.equals("AccountLog.append")
                            && (rule == WeakerRule.NO_FENCE || rule == WeakerRule.FENCE_BY_STATUS)
                            && site.here.site().known().role() == SiteRole.DEMOTING) {
                        return Optional.of(new AppendOutcome.Lost(Head.EMPTY));
                    }
                    disturb(false);
                    Optional<Object> result = call.get();
                    story.add(List.of(name, result));
                    disturb(false);
                    return result;
                };
        site.onLink =
                (name, arguments, call) -> {
                    if (name.equals("Primary.close")) {
                        return call.get();
                    }
                    if (rule == WeakerRule.POSITION_DELETED_AT_HEAD
                            && arguments.getFirst() instanceof Primary.Confirmation it) {
                        arguments.set(
                                0,
                                new Primary.Confirmation(
                                        it.seen(),
                                        it.pass(),
                                        it.stored().stream()
                                                .map(each ->
                                                        each.reaching(new ModSeq(Long.MAX_VALUE)))
                                                .toList(),
                                        it.lag(),
                                        it.leftOut(),
                                        it.isEncrypted(),
                                        it.mark()));
                    }
                    disturb(true);
                    Optional<Object> result = call.get();
                    story.add(List.of(name, arguments, result));
                    disturb(true);
                    return result;
                };
    }

    private void disturb(boolean isLink) {
        if (!isUnkind) {
            return;
        }
        int dice = random.nextInt(isLink ? 40 : 100);
        if (dice == 0) {
            count("kill");
            throw new Kill();
        }
        if (dice == 1) {
            count(isLink ? "cut link" : "failed write");
            throw isLink
                    ? new LinkFailure("cut")
                    : new MailException(MailError.OUTCOME_UNKNOWN, "timeout");
        }
        if (isLink && isBusy && dice < 5) {
            count("change during a pass");
            // On a thread that does no standby's work, and meets no fault.
            Runnable change = () -> users.act(primary, true, deletes);
            Parallel.await(Parallel.begin(Parallel.NEW_THREADS, Executors.callable(change)));
        }
    }

    /** Returns whether it has succeeded. */
    @CanIgnoreReturnValue
    private boolean unkindly(Runnable step) {
        isUnkind = true;
        try {
            step.run();
            return true;
        } catch (Kill | LinkFailure | MailException _) {
            List.of(primary, standby).forEach(it -> it.node.owners().evictAll());
            return false;
        } finally {
            isUnkind = false;
        }
    }

    /** An operator repeats a command that has failed. */
    private void command(Runnable step) {
        if (!unkindly(step)) {
            step.run();
        }
    }

    private void act(SimulatedSite site, int most, boolean visits) {
        for (int left = random.nextInt(most + 1); left > 0; left--) {
            users.act(site, visits, deletes);
        }
    }

    private void pair() {
        Invitation invitation = primary.asPrimary.add("other");
        command(() -> standby.follow(primary, invitation));
        witness.beginPair(primary);
        paired = Instant.MAX;
    }

    private void pass() {
        if (++passes % 2 == 0) {
            // The witness loads all accounts, but a real standby has few of them in memory.
            standby.node.owners().evictAll();
        }
        isBusy = primary.here.site().current().serves();
        Set<Integer> parts =
                random.nextBoolean()
                        ? SimulatedSite.ALL
                        : SimulatedSite.ALL.stream()
                                .filter(it -> it == 0 || random.nextBoolean())
                                .collect(Collectors.toSet());
        unkindly(() -> new StandbyPass(standby.node, parts).run(_ -> {}));
        isBusy = false;
        witness.checkCompleteness(primary, standby);
    }

    /** Afterwards, the standby lacks nothing. */
    private void settle() {
        if (!standby.here.rows().completeness().isCompared()) {
            standby.pass();
            while (new Comparison(standby.node).step(SimulatedSite.ALL)) {
                if (random.nextInt(12) == 0) {
                    pass();
                }
            }
            pass();
        }
        users.tick();
        standby.catchUp();
        witness.checkCompleteness(primary, standby);
        assertEquals(List.of(), standby.here.rows().allLeftOut().toList(), "invariant 5: left out");
        assertEquals(primary.accounts(), standby.accounts(), "invariant 2: the directory");
        paired = Collections.min(List.of(paired, clock.instant()));
        users.tick();
    }

    private void work() {
        for (int left = random.nextInt(1, 5); left > 0; left--) {
            act(primary, 5, true);
            pauseCommit();
            pass();
            resumeSome(2);
        }
    }

    private void pauseCommit() {
        users.tick();
        users.any(primary.accounts())
                .filter(_ -> random.nextBoolean())
                .ifPresent(it ->
                        paused.add(
                                new PausedCommit(
                                        primary,
                                        it.account(),
                                        new MailboxName("s" + random.nextInt()),
                                        random.nextBoolean()
                                                ? "LogPositions.find"
                                                : "AccountLog.append",
                                        rule)));
    }

    private void resumeSome(int oneOf) {
        for (PausedCommit it : List.copyOf(paused)) {
            if (random.nextInt(oneOf) == 0 && paused.remove(it) && it.finish()) {
                count("paused commit");
                assertTrue(
                        primary.state(it.account).isSubscribed(it.name),
                        "invariant 5: an acknowledged change is lost");
                users.tick();
                witness.acknowledged(primary, it.account);
                users.tick();
            }
        }
    }

    private void swap() {
        SimulatedSite former = primary;
        primary = standby;
        standby = former;
    }

    private void switchOver() {
        settle();
        act(primary, 3, true);
        pauseCommit();
        pauseCommit();
        command(() -> primary.asPrimary.demote(() -> {}));
        resumeSome(4);
        pass();
        resumeSome(4);
        if (random.nextInt(8) == 0) {
            command(primary.asPrimary::cancelDemotion);
            assertThrows(MailException.class, standby.asStandby::promote);
            count("cancelled demotion");
            return;
        }
        command(standby.asStandby::promote);
        assertThrows(MailException.class, primary.asPrimary::cancelDemotion);
        assertEquals(primary.accounts(), standby.accounts(), "invariant 5: the directory");
        primary.accounts()
                .forEach(it ->
                        assertEquals(
                                primary.state(it.account()).counters(),
                                standby.state(it.account()).counters(),
                                "invariant 5: numbers"));
        swap();
        resumeSome(3);
        witness.checkMail(primary);
        act(primary, 3, true);
        pair();
        resumeSome(1);
        settle();
        count("planned switch");
    }

    /**
     * Returns false if the second site is lost, too. A rescue only lists deletions, so none is lost
     * here.
     */
    private boolean force() {
        resumeSome(1);
        settle();
        deletes = false;
        act(primary, 5, true);
        pass();
        act(primary, 8, true);
        promoteByForce();
        act(primary, 6, true);
        act(standby, 3, false);
        act(primary, 3, true);
        new SimulatedRescue(standby, primary, rule, witness, random).run(clock, this::unkindly);
        witness.checkMail(primary);
        pair();
        count("rescue");
        if (random.nextInt(3) == 0) {
            act(primary, 6, true);
            pass();
            promoteByForce();
            act(primary, 10, true);
            witness.checkViews(primary);
            count("missed term");
            return false;
        }
        settle();
        deletes = true;
        return true;
    }

    private void promoteByForce() {
        standby.asStandby.setPaused(true);
        command(() -> standby.asStandby.force(false));
        swap();
        if (rule == WeakerRule.NO_SKIP || rule == WeakerRule.MISSED_TERM_AS_USUAL) {
            primary.here
                    .site()
                    .update(it ->
                            it.with(
                                    new Site.Promotion(
                                            clock.instant(),
                                            Optional.of(clock.instant()),
                                            rule == WeakerRule.NO_SKIP
                                                    ? Site.Numbers.SKIPPED
                                                    : Site.Numbers.SKIPPING)));
        }
    }

    /** Whoever owns the primary destroys all that they can, and nobody notices for a month. */
    private void attack() {
        resumeSome(1);
        settle();
        Instant begun = clock.instant();
        users.tick();
        for (DirectoryEntry it : primary.accounts()) {
            AccountId account = it.account();
            witness.erased(account);
            primary.node.owners().retention().setPeriod(account, Optional.of(Duration.ZERO));
            primary.state(account)
                    .mailboxes()
                    .forEach(box ->
                            primary.execute(
                                    account,
                                    new Request.RemoveMessages(
                                            box.id(), box.uidValidity(), box.messages().uids())));
            unkindly(standby::pass);
            if (random.nextBoolean()) {
                primary.core.accounts().accounts().deletion().deleteNow(it.login());
            }
        }
        for (int i = 0; i < 3; i++) {
            unkindly(standby::pass);
            clock.advance(Duration.ofDays(10));
            primary.sweep();
            standby.sweep();
        }
        standby.pass();
        clock.advance(Duration.ofDays(random.nextBoolean() ? 400 : 0));
        standby.sweep();
        seen.merge(
                "moment after an attack", witness.checkPast(standby, paired, begun), Integer::sum);
    }
}
