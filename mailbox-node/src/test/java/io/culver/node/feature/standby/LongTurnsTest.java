package io.culver.node.feature.standby;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Request;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailboxName;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.store.LeftOut;
import io.culver.testkit.Eventually;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Accounts that take longer than a pass waits. */
class LongTurnsTest extends FollowedPrimary {
    /**
     * Begins a pass, and returns once this many calls for contents have hung for longer than a
     * turn.
     */
    private CompletableFuture<Void> passWithHangingContents(
            int calls, CompletableFuture<Boolean> released) {
        var hanging = new Semaphore(0);
        standby.onLink =
                (name, _, call) -> {
                    if (name.equals("Primary.contents")) {
                        hanging.release();
                        released.join();
                    }
                    return call.get();
                };
        var pass = CompletableFuture.runAsync(standby::pass, Thread::startVirtualThread);
        hanging.acquireUninterruptibly(calls);
        advance(SiteLimits.TURN.plusSeconds(1));
        return pass;
    }

    private void passUntilNothingIsLeftOut() {
        Eventually.eventually(() -> {
            standby.pass();
            return leftOut().isEmpty();
        });
    }

    @Test
    void aLargeAccountHoldsUpNoOther() {
        pair(2);
        Instant before = complete();
        primary.deliver(ADA, text(SiteLimits.BROUGHT_CONTENTS));
        var released = new CompletableFuture<Boolean>();
        passWithHangingContents(1, released).join();

        primary.deliver(ADA, "meanwhile");
        primary.deliver(BOB, "meanwhile");
        standby.pass();
        assertEquals(clock.instant(), complete());
        assertSame(BOB);
        assertEquals(
                List.of(Optional.of(before)), leftOut().stream().map(LeftOut::complete).toList());

        released.complete(true);
        Eventually.eventually(() -> standby.state(ADA).messageCount() == 2);
        assertEquals(1, leftOut().size());
        passUntilNothingIsLeftOut();
        assertSame(ADA);
    }

    /** Each commit takes longer than a turn, and ends once the pass has seen that. */
    @Test
    void aSlowStoreLeavesNoAccountOutForGood() {
        pair(1);
        primary.deliver(ADA, text(SiteLimits.BROUGHT_CONTENTS));
        var released = new CompletableFuture<Boolean>();
        passWithHangingContents(1, released).join();
        released.complete(true);
        Eventually.eventually(() -> standby.state(ADA).messageCount() == 2);
        var passes = new AtomicLong();
        standby.onStore =
                (name, _, call) -> {
                    if (name.equals("AccountLog.append")) {
                        long pass = passes.get();
                        advance(SiteLimits.TURN.plusSeconds(1));
                        Eventually.eventually(() -> isAwaitedByThePass() || passes.get() > pass);
                    }
                    return call.get();
                };

        Eventually.eventually(() -> {
            primary.deliver(ADA, "small");
            standby.pass();
            passes.incrementAndGet();
            return leftOut().isEmpty();
        });

        assertSame(ADA);
    }

    /** A turn that can be left out has a thread of its own, which the batch does not run on. */
    private static boolean isAwaitedByThePass() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(it -> it.getMethodName().equals("takeAccount")));
    }

    @Test
    void anAccountThatIsLeftOutHoldsUpNoPassWithMoreLargeMail() {
        pair(1);
        var row =
                LeftOut.of(
                        RecordKey.of(ADA),
                        Optional.empty(),
                        LeftOut.Cause.UNFINISHED,
                        "",
                        Optional.of(complete()));
        standby.here.rows().updateLeftOut(row.key(), _ -> Optional.of(row));
        primary.deliver(ADA, text(SiteLimits.BROUGHT_CONTENTS));
        var released = new CompletableFuture<Boolean>();
        CompletableFuture<Void> pass = passWithHangingContents(1, released);
        Eventually.eventually(pass::isDone);
        released.complete(true);
        passUntilNothingIsLeftOut();
        assertSame(ADA);
    }

    @Test
    @Tag("slow")
    void fewTurnsAreDetachedAndEachEndsAfterAMessage() {
        List<AccountId> all = pair(SiteLimits.DETACHED + 1);
        all.forEach(it -> primary.deliver(it, text(SiteLimits.BROUGHT_CONTENTS)));
        all.forEach(it -> primary.deliver(it, "third"));
        var released = new CompletableFuture<Boolean>();
        CompletableFuture<Void> pass = passWithHangingContents(all.size(), released);
        Eventually.eventually(() -> leftOut().size() == SiteLimits.DETACHED);

        Instant before = complete();
        standby.pass(); // finds one account neither complete nor left out
        assertEquals(before, complete());

        AccountId detached = leftOut().getFirst().key().id();
        advance(SiteLimits.DETACHED_TURN.plusSeconds(1));
        released.complete(true);
        pass.join();
        List<Object> resumed = new CopyOnWriteArrayList<>();
        standby.onLink =
                (name, arguments, call) -> {
                    if (name.equals("Primary.contents") && arguments.getFirst().equals(detached)) {
                        resumed.add(arguments.get(1));
                    }
                    return call.get();
                };
        passUntilNothingIsLeftOut();
        assertEquals(List.of(List.of(new EmailId(3))), resumed);
        all.forEach(this::assertSame);
    }

    @Test
    @Tag("slow")
    void aSlowStoreLeavesOutOnlyALargeAccount() {
        List<AccountId> all = pair(20);
        while (primary.state(ADA).messageCount() <= SiteLimits.SMALL_ACCOUNT) {
            MailboxState inbox = primary.state(ADA).requireMailbox(MailboxName.INBOX);
            primary.execute(
                    ADA,
                    new Request.CopyMessages(inbox.id(), inbox.messages().uids(), inbox.name()));
        }
        standby.pass();
        all.forEach(it -> primary.deliver(it, "small"));
        var hanging = new Semaphore(0);
        var released = new CompletableFuture<Boolean>();
        standby.onStore =
                (name, _, call) -> {
                    if (name.equals("AccountLog.append")) {
                        hanging.release();
                        released.join();
                    }
                    return call.get();
                };

        var pass = CompletableFuture.runAsync(standby::pass, Thread::startVirtualThread);
        hanging.acquireUninterruptibly(all.size());
        advance(SiteLimits.TURN.plusSeconds(1));
        Eventually.eventually(() -> standby.here.rows().leftOut(RecordKey.of(ADA)).isPresent());
        released.complete(true);
        pass.join();

        assertEquals(List.of(RecordKey.of(ADA)), leftOut().stream().map(LeftOut::key).toList());
        passUntilNothingIsLeftOut();
        all.forEach(this::assertSame);
    }
}
