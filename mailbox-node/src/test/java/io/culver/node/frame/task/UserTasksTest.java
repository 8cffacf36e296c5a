package io.culver.node.frame.task;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.node.admin.account.DeleteAccount;
import io.culver.node.frame.api.Caller;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tasks that wait with their accounts. */
class UserTasksTest extends TaskFixture {
    private static List<Long> startOneEach(TaskNode node, int users) {
        return IntStream.range(0, users)
                .mapToObj(it -> "user" + it)
                .map(it -> node.start(node.user(it), Count.of(it, 1)))
                .toList();
    }

    private static void finishAll(TaskNode node, List<Long> tasks) {
        node.permits.release(tasks.size());
        tasks.forEach(it -> assertEquals(TaskState.DONE, node.finish(it).state()));
        assertEquals(tasks.size(), node.steps.size());
        eventually(() -> {
            node.round();
            return node.tasks().rows().queue().holders().isEmpty();
        });
        assertEquals(new OpenTasks(0, 0), node.tasks().open());
    }

    @Test
    @Tag("slow")
    void moreUsersCanWaitThanTheCommonQueueHolds() throws IOException {
        TaskNode node = node("a");
        List<Long> tasks = startOneEach(node, TaskLimits.OPEN + 1);

        assertEquals(List.of(), node.tasks().rows().queue().open());
        assertEquals(new OpenTasks(0, tasks.size()), node.tasks().open());
        finishAll(node, tasks);
    }

    @Test
    void anotherNodeFindsTheTasksOfOneThatDied() throws IOException {
        TaskNode first = node("a");
        List<Long> tasks = startOneEach(first, 5);
        first.round();
        TaskNode second = node("b");
        second.round();
        assertEquals(0, second.tasks().runner().users().size());

        takeOver(second);

        finishAll(second, tasks);
    }

    @Test
    void aNodeThatStopsLeavesThemToAnotherAtOnce() throws IOException {
        TaskNode first = node("a");
        List<Long> tasks = startOneEach(first, 5);
        first.round();

        stop(first);

        finishAll(node("b"), tasks);
    }

    @Test
    void allNodesFindARepetitionAndKeepTheBound() throws IOException {
        TaskNode first = node("a");
        TaskNode second = node("b");
        Caller ada = first.user(ADA);
        for (int i = 1; i <= TaskLimits.OPEN_OF_USER; i++) {
            assertEquals(first.start(ada, Count.of(ADA, i)), second.start(ada, Count.of(ADA, i)));
        }

        var _ = refuses(MailError.LIMIT, () -> second.start(ada, Count.of(ADA, 9)));
        second.run(OPERATOR, new DeleteAccount(new LoginName(ADA), false));
        assertEquals(TaskState.CANCELLED, first.show(1).state());
        assertEquals(
                List.of(),
                store.accounts().registry().list("tasks-of " + ada.account().orElseThrow(), "", 1));
    }
}
