package io.culver.node.frame.task;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.node.admin.domain.DomainAudit;
import io.culver.node.feature.webhook.ListDirectoryEvents;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.OperationType;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.Right;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Other administrators learn nothing of an operation that needs the right {@code holds}. */
public class SecretTasksTest extends TaskFixture {
    /** It names an account, which would lead to its domain. */
    @Description(name = "inquire", right = Right.HOLDS, task = true, text = "Inquires.")
    public record Inquire(@Argument(text = "Whose.") LoginName account)
            implements Operation<TaskNode.Counting, Operation.Done> {
        @Override
        public Audit audit() {
            return Audit.of("inquire").withAccount(account);
        }

        @Override
        public Done run(Call<TaskNode.Counting> on) {
            return new Done();
        }

        @Override
        public void print(Done result, Output out) {}
    }

    private final Inquire inquiry = new Inquire(new LoginName(ADA));
    private TaskNode node;
    private Caller root;

    @BeforeEach
    void start() throws IOException {
        node = node("a");
        node.node.add(
                new Commands<>(List.of(Inquire.class), Map.of()), new TaskNode.Counting(node));
        root = node.administrator("root");
        node.user(ADA);
    }

    @CanIgnoreReturnValue
    private Record run(String command, String arguments) {
        OperationType type = node.node.dispatcher().named(command).orElseThrow();
        return node.run(root, RecordJson.readArguments(type, arguments.replace('\'', '"')));
    }

    @Test
    void itsTaskIsNeitherListedNorCounted() {
        String unknown = refuses(MailError.NO_SUCH_TARGET, () -> node.run(root, new ShowTask(1)));
        Record listed = run("task list", "{}");

        long task = node.start(OPERATOR, inquiry);

        assertEquals(listed, run("task list", "{}"));
        for (String command : List.of("task show", "task wait", "task cancel")) {
            assertEquals(
                    unknown,
                    refuses(
                            MailError.NO_SUCH_TARGET,
                            () -> run(command, "{'task': " + task + "}")));
        }
        assertEquals(new OpenTasks(0, 0), node.tasks().openFor(root));
        assertEquals(new OpenTasks(0, 1), node.tasks().openFor(OPERATOR));
    }

    @Test
    void itsEndIsNoEvent() {
        run("receiver add", "{'name': 'panel', 'kinds': ['task']}");
        node.finish(node.start(OPERATOR, inquiry));
        node.finish(node.start(OPERATOR, new MakeSecret()));

        eventually(() -> announced().contains("secret"));
        assertEquals(List.of("secret"), announced());
    }

    private List<String> announced() {
        var page = (ListDirectoryEvents.Page) run("event directory", "{'name': 'panel'}");
        return page.events().stream().flatMap(it -> it.operation().stream()).toList();
    }

    @Test
    void itIsNotInTheAuditOfADomain() {
        String domain = "{'domain': 'a.example'}";
        run("domain add", domain);
        Record before = run("domain audit", domain);

        new DomainAudit(store.accounts().registry(), node.service.accounts().domains(), clock)
                .record(inquiry, OPERATOR, Optional.empty());

        assertEquals(before, run("domain audit", domain));
    }
}
