package io.culver.node.frame.task;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.access.RemoveAdministrator;
import io.culver.node.frame.api.Caller;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** Tasks outlast their nodes. */
class TaskNodesTest extends TaskFixture {
    /** Starts a task of four steps, and returns when two of them are stored. */
    private static long halfDone(TaskNode node, Caller caller) {
        long task = node.start(caller, Count.of(ADA, 4));
        node.round();
        node.permits.release(2);
        eventually(() ->
                node.tasks()
                        .rows()
                        .find(task)
                        .orElseThrow()
                        .progress()
                        .point()
                        .filter(it -> it.text().contains("2"))
                        .isPresent());
        return task;
    }

    @Test
    void anotherNodeContinuesAfterAMinuteOfSilence() throws IOException {
        TaskNode first = node("first");
        TaskNode second = node("second");
        long task = halfDone(first, OPERATOR);
        second.round();
        clock.advance(TaskLimits.SILENCE.minusSeconds(1));
        second.round();
        assertEquals(0, second.show(task).interruptions());

        clock.advance(Duration.ofSeconds(1));
        second.round();
        first.permits.release(2); // it was only paused
        second.permits.release(2);

        Task done = second.finish(task);
        assertEquals(TaskState.DONE, done.state());
        assertEquals(1, done.interruptions());
        stop(first);
        assertEquals(List.of("1", "2"), first.steps);
        assertEquals(List.of("3 continued", "4 continued"), second.steps);
        assertEquals(done, second.show(task));
    }

    @Test
    void aNodeThatRenewsItsClaimKeepsTheTask() throws IOException {
        TaskNode first = node("first");
        TaskNode second = node("second");
        long task = halfDone(first, OPERATOR);
        for (int i = 0; i < 30; i++) {
            clock.advance(TaskLimits.ROUND);
            first.round();
            second.round();
        }
        Task running = second.show(task);
        assertEquals(
                List.of(TaskState.RUNNING, 0, 1L, 4L),
                List.of(running.state(), running.interruptions(), running.done(), running.total()));
        assertEquals(new OpenTasks(1, 0), second.tasks().open());
    }

    @Test
    void anotherNodeContinuesAtOnceAfterACleanStop() throws IOException {
        TaskNode first = node("first");
        TaskNode second = node("second");
        long task = halfDone(first, OPERATOR);
        stop(first);
        assertEquals(TaskState.WAITING, second.show(task).state());
        second.permits.release(2);
        assertEquals(TaskState.DONE, second.finish(task).state());
        assertEquals(List.of("3 continued", "4 continued"), second.steps);
    }

    @Test
    void aKilledProcessContinuesAtOnceWhenItIsBack() throws IOException {
        long task = halfDone(node("only"), OPERATOR);
        TaskNode again = node("only");
        again.permits.release(2);
        assertEquals(TaskState.DONE, again.finish(task).state());
        assertEquals(List.of("3 continued", "4 continued"), again.steps);
    }

    @Test
    void aTaskThatKeepsKillingItsNodeFails() throws IOException {
        long task = halfDone(node("only"), OPERATOR);
        for (int i = 1; i < TaskLimits.CRASHES; i++) {
            node("only").round();
        }
        assertEquals(TaskState.RUNNING, nodes.getLast().show(task).state());
        assertEquals(
                Optional.of("its node died 5 times while it ran"),
                node("only").finish(task).reason());
    }

    @Test
    void theRightsAreCheckedAgain() throws IOException {
        TaskNode first = node("first");
        TaskNode second = node("second");
        long task = halfDone(first, first.administrator("root"));
        first.run(OPERATOR, new RemoveAdministrator(new LoginName("root"), false));
        takeOver(second);
        assertEquals(Optional.of(MailError.PERMISSION_DENIED), second.finish(task).error());
        assertEquals(List.of(), second.steps);
    }

    @Test
    void anyNodeCancels() throws IOException {
        TaskNode first = node("first");
        TaskNode second = node("second");
        long task = halfDone(first, OPERATOR);
        assertTrue(second.run(OPERATOR, new CancelTask(task)).cancelRequested());
        Task cancelled = first.finish(task);
        assertEquals(TaskState.CANCELLED, cancelled.state());
        assertEquals(List.of("1", "2"), first.steps);
        assertEquals(cancelled, second.run(OPERATOR, new CancelTask(task)));
    }

    @Test
    void theTaskOfADeadNodeIsCancelled() throws IOException {
        long task = halfDone(node("first"), OPERATOR);
        TaskNode second = node("second");
        second.run(OPERATOR, new CancelTask(task));
        takeOver(second);
        assertEquals(TaskState.CANCELLED, second.finish(task).state());
    }

    @Test
    void aStartThatWasCutShortFreesItsPlace() throws IOException {
        TaskNode node = node("node");
        node.tasks()
                .rows()
                .changeQueue(it ->
                        it.with(
                                new TaskQueue.Request("count", "", false, false, ""),
                                Optional.empty()));
        node.round();
        assertEquals(new OpenTasks(0, 1), node.tasks().open());
        clock.advance(TaskLimits.SILENCE);
        node.round();
        assertEquals(new OpenTasks(0, 0), node.tasks().open());
        assertEquals(TaskState.FAILED, node.show(1).state());
    }

    @Test
    void onlyAnUnavailableServiceIsTriedAgain() throws IOException {
        TaskNode node = node("node");
        node.permits.release(10);
        node.failures.add(new MailException(MailError.UNAVAILABLE, "away"));
        assertEquals(TaskState.DONE, node.finish(node.start(OPERATOR, Count.of(ADA, 1))).state());
        assertEquals(List.of("1 continued"), node.steps);

        node.failures.add(new MailException(MailError.OVER_QUOTA, "no \"room\""));
        Task failed = node.finish(node.start(OPERATOR, Count.of(ADA, 1)));
        assertEquals(
                List.of(
                        TaskState.FAILED,
                        Optional.of(MailError.OVER_QUOTA),
                        Optional.of("no \"room\"")),
                List.of(failed.state(), failed.error(), failed.reason()));
    }

    @Test
    void aLateRenewalDoesNotReviveAClaim() {
        var beats = new Heartbeats(store.accounts().registry(), folder, clock, new Random(1));
        var none = new OpenTasks(0, 0);
        beats.renew(none);
        BooleanSupplier holds = beats.claim();
        clock.advance(TaskLimits.CLAIM.minusSeconds(1));
        beats.renew(none);
        assertTrue(holds.getAsBoolean());
        clock.advance(TaskLimits.CLAIM);
        beats.renew(none);
        assertFalse(holds.getAsBoolean());
        assertTrue(beats.claim().getAsBoolean());
    }
}
