package io.culver.node.frame.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.Secret;
import io.culver.node.admin.upkeep.VerifyAccounts;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Pages;
import io.culver.node.frame.api.StoredFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** What callers see of tasks, and the bounds. */
class TasksTest extends TaskFixture {
    private static Count withFile(TaskNode node, String content) {
        return new Count(
                new LoginName(ADA),
                1,
                Optional.of(Secret.of("hunter2")),
                Optional.of(node.upload("file", content.getBytes(StandardCharsets.UTF_8))));
    }

    private static List<Long> listed(TaskNode node, Caller caller, int limit) {
        var first = new ListTasks(Optional.empty(), Optional.empty(), Optional.of(limit));
        return Pages.joined(first, it -> node.run(caller, it)).tasks().stream()
                .map(Task::task)
                .toList();
    }

    @Test
    void theSameWorkHasTheSameNumberUntilItEnds() throws IOException {
        TaskNode node = node("node");
        TaskNode other = node("other");
        long task = node.start(OPERATOR, withFile(node, "a"));
        Count repeated = withFile(other, "a");
        assertEquals(task, other.start(OPERATOR, repeated));
        refuses(
                MailError.INVALID,
                () -> node.tasks().files().describe(repeated.file().orElseThrow()));
        assertEquals(task + 1, node.start(OPERATOR, withFile(node, "b")));
        assertEquals(task + 2, node.start(node.administrator("root"), withFile(node, "a")));

        assertEquals(TaskState.CANCELLED, node.run(OPERATOR, new CancelTask(task)).state());
        assertEquals(task + 3, node.start(OPERATOR, withFile(node, "a")));
    }

    @Test
    void secretsAreNeverShownAndGoAtTheEnd() throws IOException {
        TaskNode node = node("node");
        Count count = withFile(node, "a");
        String key = count.file().orElseThrow().value();
        long task = node.start(OPERATOR, count);
        assertEquals(
                "{\"account\":\"ada@a.example\",\"total\":1}",
                node.show(task).arguments().orElseThrow().text());

        node.permits.release();
        node.finish(task);
        stop(node);
        String stored = node.tasks().rows().find(task).orElseThrow().toString();
        assertTrue(
                stored.contains(ADA) && !stored.contains("hunter2") && !stored.contains(key),
                stored);
        refuses(MailError.INVALID, () -> node.tasks().files().describe(new StoredFile(key)));
    }

    @Test
    void onlyWhoStartedATaskSeesTheSecretInItsResult() throws IOException {
        TaskNode node = node("node");
        Caller starter = node.administrator("starter");
        long task = node.start(starter, new MakeSecret());
        assertEquals(TaskState.DONE, node.finish(task).state());

        Task own = node.run(starter, new ShowTask(task));
        assertEquals(
                "{\"token\":\"hunter1\",\"secret\":\"hunter2\"}",
                own.result().orElseThrow().text());
        for (Caller other : List.of(OPERATOR, node.administrator("other"))) {
            for (Operation<?, Task> it :
                    List.of(
                            new ShowTask(task),
                            new CancelTask(task),
                            new AwaitTask(task, Optional.empty()))) {
                assertEquals(
                        "{\"token\":\"(erased)\"}",
                        node.run(other, it).result().orElseThrow().text());
            }
        }
    }

    @Test
    void callersSeeOnlyTasksThatTheyCouldStart() throws IOException {
        TaskNode node = node("node");
        Caller ada = node.user(ADA);
        Caller ofA = node.administrator("root-a", "a.example");
        node.permits.release(2);
        long own = node.start(ada, Count.of(ADA, 1));
        long operators = node.start(OPERATOR, Count.of(ADA, 1));
        node.finish(own);
        node.finish(operators);

        assertEquals(List.of(own), listed(node, ada, 1));
        assertEquals(List.of(operators, own), listed(node, ofA, 1));
        for (Caller stranger :
                List.of(node.user("eve@a.example"), node.administrator("root-b", "b.example"))) {
            assertEquals(List.of(), listed(node, stranger, 1));
            for (Operation<?, Task> it :
                    List.of(
                            new ShowTask(own),
                            new CancelTask(own),
                            new AwaitTask(own, Optional.empty()))) {
                assertEquals(
                        "no such task: " + own,
                        refuses(MailError.NO_SUCH_TARGET, () -> node.run(stranger, it)));
            }
        }
        assertEquals(
                "no such task: 99",
                refuses(MailError.NO_SUCH_TARGET, () -> node.run(ada, new ShowTask(99))));
        Count.Counted ofAdministrator =
                node.run(ofA, new ShowTask(own)).resultAs(Count.Counted.class).orElseThrow();
        assertEquals(
                new Count.Counted(1, 1, List.of(new LoginName(ADA)), Optional.empty()),
                ofAdministrator);
        assertTrue(
                node.run(ada, new ShowTask(own))
                        .resultAs(Count.Counted.class)
                        .orElseThrow()
                        .subject()
                        .isPresent());
    }

    @Test
    void waitingEndsWithTheTimeOrWithTheTask() throws IOException {
        TaskNode node = node("node");
        long task = node.start(OPERATOR, Count.of(ADA, 1));
        assertEquals(
                TaskState.WAITING, node.run(OPERATOR, new AwaitTask(task, Optional.of(0))).state());
        node.round();
        node.permits.release();
        assertEquals(
                TaskState.DONE, node.run(OPERATOR, new AwaitTask(task, Optional.empty())).state());
        assertThrows(
                IllegalArgumentException.class,
                () -> new AwaitTask(task, Optional.of(TaskLimits.WAIT_SECONDS + 1)));
    }

    @Test
    void aCallerHasBoundedWaits() throws Exception {
        TaskNode node = node("node");
        long task = node.start(OPERATOR, Count.of(ADA, 1));
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var waits = new ExecutorCompletionService<Task>(threads);
            for (int i = 0; i <= TaskLimits.WAITS; i++) {
                var _ =
                        waits.submit(
                                () -> node.run(OPERATOR, new AwaitTask(task, Optional.empty())));
            }
            assertEquals(Future.State.FAILED, waits.take().state());
            node.run(node.administrator("root"), new AwaitTask(task, Optional.of(0)));
            node.run(OPERATOR, new CancelTask(task));
            for (int i = 0; i < TaskLimits.WAITS; i++) {
                assertEquals(TaskState.CANCELLED, waits.take().get().state());
            }
        }
        node.run(OPERATOR, new AwaitTask(task, Optional.empty()));
    }

    @Test
    void aFullQueueRefusesNewWorkOnly() throws IOException {
        TaskNode node = node("node");
        Caller ada = node.user(ADA);
        for (int i = 1; i <= TaskLimits.OPEN_OF_USER; i++) {
            node.start(ada, Count.of(ADA, i));
        }
        assertEquals(
                "5 of your tasks have not ended: wait for one, or cancel one",
                refuses(MailError.LIMIT, () -> node.start(ada, Count.of(ADA, 6))));
        assertEquals(1, node.start(ada, Count.of(ADA, 1)));
        node.run(ada, new CancelTask(1));
        assertEquals(6, node.start(ada, Count.of(ADA, 6)));
        var large =
                new Count(
                        new LoginName(ADA),
                        1,
                        Optional.of(Secret.of("x".repeat(TaskLimits.ARGUMENT_OCTETS))),
                        Optional.empty());
        refuses(MailError.TOO_BIG, () -> node.start(OPERATOR, large));
    }

    @Test
    void usersLeaveRoomForAdministratorsAndAllFitsIntoOneRow() throws IOException {
        TaskRows rows = node("node").tasks().rows();
        TaskQueue queue = TaskQueue.EMPTY;
        for (int i = 0; i < TaskLimits.OPEN; i++) {
            boolean isOfUser = i < TaskLimits.OPEN_OF_ALL_USERS;
            queue =
                    queue.with(
                            request(
                                    isOfUser
                                            ? "user" + i
                                            : "root" + i / TaskLimits.OPEN_OF_ADMINISTRATOR,
                                    isOfUser,
                                    i),
                            Optional.empty());
            queue = queue.assign(queue.open().getLast(), Optional.of("0123456789abcdef.01234567"));
            TaskQueue now = queue;
            if (i == TaskLimits.OPEN_OF_ALL_USERS - 1) {
                refuses(
                        MailError.LIMIT,
                        () -> now.with(request("another", true, 0), Optional.empty()));
            } else if (i == 4 * TaskLimits.OPEN_OF_ADMINISTRATOR - 1) {
                refuses(
                        MailError.LIMIT,
                        () -> now.with(request("root3", false, 0), Optional.empty()));
            }
        }
        TaskQueue full = queue;
        refuses(MailError.LIMIT, () -> full.with(request("another", false, 0), Optional.empty()));
        rows.changeQueue(_ -> full);
        assertEquals(full, rows.queue());
    }

    private static TaskQueue.Request request(String caller, boolean isOfUser, int work) {
        return new TaskQueue.Request(
                "account app-password revoke",
                TaskArguments.hash(caller),
                isOfUser,
                true,
                TaskArguments.hash("work" + work));
    }

    @Test
    void aNodeRunsFewTasksAndCallersTakeTurns() throws IOException {
        TaskNode node = node("node");
        Caller ada = node.user(ADA);
        List<Long> tasks =
                List.of(
                        node.start(OPERATOR, Count.of(ADA, 1)),
                        node.start(OPERATOR, Count.of(ADA, 2)),
                        node.start(ada, Count.of(ADA, 1)));
        node.round();
        assertEquals(
                List.of(TaskState.RUNNING, TaskState.WAITING, TaskState.RUNNING),
                tasks.stream().map(it -> node.show(it).state()).toList());

        long bulk = node.start(OPERATOR, new VerifyAccounts(Optional.empty(), true, false));
        assertEquals(TaskState.DONE, node.finish(bulk).state(), "it has a lane of its own");
    }

    @Test
    void endedTasksGoAfterAWeek() throws IOException {
        TaskNode node = node("node");
        TaskRows rows = node.tasks().rows();
        node.run(OPERATOR, new CancelTask(node.start(OPERATOR, Count.of(ADA, 1))));
        clock.advance(TaskLimits.KEPT);
        TaskSweep.run(rows, rows.queue(), clock);
        assertEquals(List.of(1L), listed(node, OPERATOR, 10));

        clock.advance(Duration.ofSeconds(1));
        TaskSweep.runIfDue(rows, clock);
        assertTrue(rows.queue().sections().isEmpty());
        assertEquals(Optional.empty(), rows.find(1));
    }

    @Test
    void endedTasksMakeRoomForNewOnesAndListsCrossSections() throws IOException {
        TaskNode node = node("node");
        TaskRows rows = node.tasks().rows();
        node.run(OPERATOR, new CancelTask(node.start(OPERATOR, Count.of(ADA, 1))));
        List<Long> expected = new ArrayList<>(List.of(node.start(OPERATOR, Count.of(ADA, 2))));
        rows.changeQueue(it ->
                new TaskQueue(
                        TaskLimits.KEPT_TASKS - 5,
                        it.open(),
                        it.sections(),
                        it.swept(),
                        it.holders()));
        for (int i = 0; i < TaskLimits.PAGE + 10; i++) {
            expected.addFirst(
                    node.run(OPERATOR, new CancelTask(node.start(OPERATOR, Count.of(ADA, 1))))
                            .task());
        }
        TaskSweep.run(rows, rows.queue(), clock);
        assertEquals(expected, listed(node, OPERATOR, 7), "the one that waits stays");
        assertEquals(expected, listed(node, OPERATOR, 1000));
    }
}
