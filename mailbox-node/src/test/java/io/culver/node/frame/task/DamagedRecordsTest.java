package io.culver.node.frame.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.node.frame.access.RemoveAdministrator;
import io.culver.node.frame.api.Caller;
import io.culver.testkit.ManualClock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A damaged record harms only what it describes. */
class DamagedRecordsTest {
    private final Store store = MemoryStore.open();
    private final ManualClock clock = new ManualClock();
    private TaskNode node;

    @BeforeEach
    void start(@TempDir Path data) throws IOException {
        node = new TaskNode(store, clock, data);
    }

    @AfterEach
    void stop() {
        node.stop();
    }

    private void damage(String section, String text, String other) {
        Registry registry = store.accounts().registry();
        Registry.Row row = registry.list(section, "", 1).getFirst();
        String json = new String(row.value().toArray(), StandardCharsets.UTF_8);
        assertTrue(json.contains(text), json);
        assertTrue(
                registry.replace(
                        row,
                        Octets.wrap(json.replace(text, other).getBytes(StandardCharsets.UTF_8))));
    }

    @Test
    void aDamagedTaskFailsAndTheNextOneRuns() {
        long damaged = node.start(Caller.OPERATOR, Count.of("ada", 0));
        damage("task-0", "ada", "adb");
        long next = node.start(Caller.OPERATOR, Count.of("bob", 0));

        assertEquals(TaskState.DONE, node.finish(next).state());
        clock.advance(TaskLimits.SILENCE);
        assertEquals(TaskState.FAILED, node.finish(damaged).state());
    }

    @Test
    void aDamagedQueueIsRebuiltFromTheTasks() {
        long ended = node.start(Caller.OPERATOR, Count.of("bob", 0));
        node.finish(ended);
        long waiting = node.start(Caller.OPERATOR, Count.of("ada", 0));
        long ofUser = node.start(node.user("eve"), Count.of("eve", 0));
        damage("task", "last", "lost");

        long next = node.start(Caller.OPERATOR, Count.of("bob", 0));

        assertTrue(next > ofUser);
        for (long task : new long[] {ended, waiting, ofUser, next}) {
            assertEquals(TaskState.DONE, node.finish(task).state());
        }
    }

    @Test
    void aDamagedAdministratorGetsNoOtherDomainAndCanBeReplaced() {
        String key = node.administrator("boss", "a.example").key();
        damage("administrator", "a.example", "c.example");

        assertEquals(
                MailError.CORRUPTION,
                assertThrows(MailException.class, () -> node.node.access().callers().byKey(key))
                        .error());
        node.run(Caller.OPERATOR, new RemoveAdministrator(new LoginName("boss"), false));
        assertTrue(node.administrator("boss", "a.example").has(new DomainName("a.example")));
    }
}
