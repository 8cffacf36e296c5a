package io.culver.node.frame.task;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.peer.StoredSecrets;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.PassingSection;
import io.culver.node.frame.api.Table;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The queue and the rows of tasks in the registry. */
final class TaskRows {
    private static final Logger log = LoggerFactory.getLogger(TaskRows.class);

    private static final String QUEUE = "queue";

    private final Registry registry;
    private final StoredSecrets secrets;
    private final Table<TaskQueue> queue;
    private final QueueChanges changes = new QueueChanges(this::updateQueue);

    TaskRows(Registry registry, StoredSecrets secrets) {
        this.secrets = secrets;
        this.registry = registry;
        this.queue = new Table<>(registry, TaskSections.QUEUE.at(), TaskQueue.class);
    }

    TaskQueue queue() {
        return rebuilding(() -> queue.find(QUEUE)).orElse(TaskQueue.EMPTY);
    }

    /** Returns what it is afterwards. */
    @CanIgnoreReturnValue
    TaskQueue changeQueue(UnaryOperator<TaskQueue> change) {
        return changes.apply(change);
    }

    private void updateQueue(UnaryOperator<TaskQueue> change) {
        UnaryOperator<Optional<TaskQueue>> ofRow =
                it -> Optional.of(change.apply(it.orElse(TaskQueue.EMPTY)));
        var _ = rebuilding(() -> queue.update(QUEUE, ofRow));
    }

    /** Uses the common queue. If it is damaged, rebuilds it first: all tasks depend on it. */
    private Optional<TaskQueue> rebuilding(Supplier<Optional<TaskQueue>> use) {
        try {
            return use.get();
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            if (queue.replaceIfDamaged(QUEUE, () -> RebuiltQueue.from(this))) {
                log.atWarn().log("Damaged queue of tasks was rebuilt from their records");
            }
            return use.get();
        }
    }

    /** Whether a section has a row, even a damaged one. */
    boolean hasRows(long section) {
        return !registry.list(TaskSections.TASKS.at(section).text(), "", 1).isEmpty();
    }

    /** The queue of the account with this id, or else the common one. */
    TaskQueue queueOf(Optional<String> account) {
        return account.isEmpty()
                ? queue()
                : ofAccount(account.get()).findIfSound(QUEUE).orElse(TaskQueue.EMPTY);
    }

    /** As {@link #changeQueue}. The row of an account exists only while it has tasks. */
    @CanIgnoreReturnValue
    TaskQueue changeQueueOf(Optional<String> account, UnaryOperator<TaskQueue> change) {
        return account.isEmpty()
                ? changeQueue(change)
                : ofAccount(account.get())
                        .update(
                                QUEUE,
                                row ->
                                        Optional.of(change.apply(row.orElse(TaskQueue.EMPTY)))
                                                .filter(it -> !it.open().isEmpty()))
                        .orElse(TaskQueue.EMPTY);
    }

    /** Lets the user start tasks again. Those that waited there can only be cancelled. */
    void deleteQueueIfDamaged(String account) {
        ofAccount(account).deleteIfDamaged(QUEUE);
    }

    private Table<TaskQueue> ofAccount(String id) {
        return new Table<>(registry, TaskSections.USER_QUEUES.at(id), TaskQueue.class);
    }

    static long section(long number) {
        return number / TaskLimits.SECTION;
    }

    Table<TaskRow> table(long section) {
        return new Table<>(
                        registry,
                        TaskSections.TASKS.at(section),
                        TaskRow.class,
                        secrets,
                        TaskRow::hasSecrets)
                .withOwners(it -> it.work().owner());
    }

    /** Also those that the queue has dropped: earlier releases left damaged rows in them. */
    Stream<PassingSection> sections() {
        return LongStream.rangeClosed(0, section(queue().last())).mapToObj(this::passing);
    }

    private PassingSection passing(long section) {
        return new PassingSection(
                TaskSections.TASKS.at(section),
                table(section),
                name -> "task " + ((section + 1) * TaskLimits.SECTION - Long.parseLong(name)),
                table(section)::deleteIfDamaged);
    }

    /** Sorts the newest first. */
    private static String name(long number) {
        return String.format(Locale.ROOT, "%04d", TaskLimits.SECTION - number % TaskLimits.SECTION);
    }

    Optional<TaskRow> find(long number) {
        return number < 1 ? Optional.empty() : table(section(number)).find(name(number));
    }

    /** As {@link #find}, but also absent if the row is damaged, or its key is missing. */
    Optional<TaskRow> findIfSound(long number) {
        return table(section(number)).findIfSound(name(number));
    }

    /** Whether the task's key is missing, so that it must wait. */
    boolean isLocked(long number) {
        return table(section(number))
                .inspect(name(number))
                .filter(it -> it.value().isEmpty() && !it.isDamaged())
                .isPresent();
    }

    /** Returns the row that has this number afterwards. */
    TaskRow addIfAbsent(TaskRow row) {
        return table(section(row.number()))
                .update(name(row.number()), it -> it.or(() -> Optional.of(row)))
                .orElseThrow();
    }

    /** Changes a task that has not ended, and returns what it is afterwards. */
    @CanIgnoreReturnValue
    Optional<TaskRow> change(long number, UnaryOperator<TaskRow> change) {
        return table(section(number))
                .update(
                        name(number),
                        row -> row.map(it -> it.state().hasEnded() ? it : change.apply(it)));
    }

    void deleteIfDamaged(long number) {
        table(section(number)).deleteIfDamaged(name(number));
    }

    void delete(long number) {
        table(section(number)).delete(name(number));
    }

    /**
     * The tasks of a section with lower numbers than this one, newest first. Reads as they are
     * needed.
     */
    Stream<TaskRow> in(long section, long below) {
        if (section > section(below)) {
            return Stream.of();
        }
        return Stream.iterate(
                        page(section, section == section(below) ? name(below) : ""),
                        page -> !page.isEmpty(),
                        page ->
                                page.size() < TaskLimits.PAGE
                                        ? List.of()
                                        : page(section, name(page.getLast().number())))
                .flatMap(List::stream);
    }

    private List<TaskRow> page(long section, String after) {
        return table(section).list(after, TaskLimits.PAGE).stream()
                .map(Map.Entry::getValue)
                .toList();
    }
}
