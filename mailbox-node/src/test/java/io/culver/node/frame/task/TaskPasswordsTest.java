package io.culver.node.frame.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.DirectorySlice;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.node.frame.api.Caller;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Without a key for credentials, only the node that has accepted a task knows its password. */
class TaskPasswordsTest extends TaskFixture {
    private static Count with(String password) {
        return new Count(new LoginName(ADA), 1, Optional.of(Secret.of(password)), Optional.empty());
    }

    private String stored() {
        List<String> values = new ArrayList<>();
        store.accounts()
                .registry()
                .forEach(
                        DirectorySlice.ALL.getFirst(),
                        DirectorySlice.ALL.getLast(),
                        it -> values.add(new String(it.value().toArray(), StandardCharsets.UTF_8)));
        return values.toString();
    }

    @Test
    void theStoreNeverHasItAndOtherNodesLeaveTheTaskAlone() throws IOException {
        TaskNode first = node("first");
        TaskNode second = node("second");
        for (Caller caller : List.of(OPERATOR, first.user(ADA))) {
            long task = first.start(caller, with("hunter2"));
            assertTrue(stored().contains("\"count\"") && !stored().contains("hunter2"), stored());

            second.round();
            assertEquals(TaskState.WAITING, second.show(task).state());
            first.permits.release();
            assertEquals(TaskState.DONE, first.finish(task).state());
        }
        assertEquals(List.of("1 hunter2", "1 hunter2"), first.steps);
    }

    @Test
    void afterARestartTheTaskFailsAndCanBeStartedAgain() throws IOException {
        TaskNode first = node("node");
        long task = first.start(OPERATOR, with("hunter2"));
        first.round();
        stop(first);

        TaskNode restarted = node("node");
        restarted.permits.release();
        Task failed = restarted.finish(task);

        assertEquals(TaskState.FAILED, failed.state());
        assertTrue(failed.reason().orElseThrow().contains("start the task again"));
        long again = restarted.start(OPERATOR, with("hunter2"));
        assertEquals(TaskState.DONE, restarted.finish(again).state());
    }

    /** A digest of the password in the queue would allow fast guesses. */
    @Test
    void aRepeatedStartGivesAnotherNodeThePasswordWhateverItIs() throws IOException {
        long task = node("first").start(OPERATOR, with("mistyped"));
        TaskNode second = node("second");
        assertEquals(task, second.start(OPERATOR, with("hunter2")));

        second.permits.release();
        takeOver(second);

        assertEquals(TaskState.DONE, second.finish(task).state());
        assertEquals(List.of("1 hunter2"), second.steps);
    }
}
