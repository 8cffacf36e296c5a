package io.culver.node.frame.task;

import static io.culver.storage.catalogue.Fate.Hold.RETAINED;
import static io.culver.storage.catalogue.Fate.Pack.DROPPED;
import static io.culver.storage.catalogue.Fate.Rescue.SKIPPED;
import static io.culver.storage.catalogue.Fate.Standby.LOCAL;

import io.culver.storage.catalogue.Bound;
import io.culver.storage.catalogue.Erasure;
import io.culver.storage.catalogue.Fate;
import io.culver.storage.catalogue.Secrecy;
import io.culver.storage.catalogue.Section;
import java.util.List;

/** What the registry stores for tasks. */
public final class TaskSections {
    static final Section QUEUE =
            new Section(
                    "task",
                    "`queue`",
                    "the last number, and the tasks that wait or run, with their nodes",
                    new Bound("1, with up to 500 tasks", "none"),
                    Fate.ofInstallation(LOCAL, SKIPPED, Erasure.byTopic("when the task ends")),
                    Secrecy.WORK);

    static final Section TASKS =
            new Section(
                    "task-NUMBER",
                    "1,000 minus the rest of its number",
                    "arguments, caller, progress, result; `NUMBER` is its number divided by 1,000",
                    new Bound("1,000", "1,000"),
                    Fate.ofInstallation(LOCAL, SKIPPED, Erasure.byTopic("after seven days at most"))
                            .onRename("old name"),
                    Secrecy.alwaysEncrypted("tasks and their files").by(Section.Key.OWNERS_KEY));

    static final Section USER_QUEUES =
            new Section(
                    "tasks-of ACCOUNT",
                    "`queue`",
                    "the user's tasks that wait or run",
                    Bound.readByName("1, with up to 5 tasks"),
                    Fate.ofAccount(LOCAL, DROPPED, RETAINED, SKIPPED, Erasure.WITH_LOG),
                    Secrecy.WORK);

    static final Section NODES =
            new Section(
                    "task-node",
                    "a node with tasks",
                    "a count that it raises every 10 seconds",
                    new Bound("the nodes with tasks", "one for each process that had tasks"),
                    Fate.ofInstallation(LOCAL, SKIPPED, Erasure.NAMES_NOBODY),
                    Secrecy.NUMBERS);

    public static final List<Section> ALL = List.of(QUEUE, TASKS, USER_QUEUES, NODES);

    private TaskSections() {}
}
