package io.culver.node.frame.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.Caller;
import io.culver.testkit.ManualClock;
import io.grpc.ClientInterceptor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** Nodes with one store and one clock. */
abstract class TaskFixture {
    static final String ADA = "ada@a.example";
    static final Caller OPERATOR = Caller.OPERATOR;

    final ManualClock clock = new ManualClock();
    final Store store = MemoryStore.open();
    final List<TaskNode> nodes = new ArrayList<>();
    @TempDir Path folder;

    /**
     * @param data the name of its data directory
     */
    TaskNode node(String data, ClientInterceptor... calls) throws IOException {
        nodes.add(new TaskNode(store, clock, folder.resolve(data), calls));
        return nodes.getLast();
    }

    void stop(TaskNode node) {
        nodes.remove(node);
        node.stop();
    }

    @AfterEach
    void stopAll() {
        nodes.forEach(TaskNode::stop);
    }

    /** Lets a node find that the others have been silent for a minute. */
    void takeOver(TaskNode node) {
        node.round();
        clock.advance(TaskLimits.SILENCE);
        node.round();
    }

    static String refuses(MailError error, Runnable call) {
        MailException refusal = assertThrows(MailException.class, call::run);
        assertEquals(error, refusal.error(), refusal::getMessage);
        return String.valueOf(refusal.getMessage());
    }
}
