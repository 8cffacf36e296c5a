package io.culver.node.feature.past.timeline;

import io.culver.model.FlagChange;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.node.feature.past.history.Author;
import io.culver.node.feature.past.history.EmailSet;
import io.culver.node.feature.past.history.PastLimits;
import io.culver.node.feature.past.timeline.Burst.Kind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One accident: a burst, or all bursts that have removed one tree of mailboxes.
 *
 * @param bursts that of the topmost mailbox first
 */
public record Row(List<Burst> bursts) {
    /**
     * What the undos of a row have done.
     *
     * @param time of the latest one
     */
    public record Result(RowRange range, Instant time, Author author, long messages) {}

    /** A mailbox that one device has deleted. */
    private record Deleted(Device device, MailboxId mailbox) {}

    /** Takes bursts in the order of their beginnings, and returns the newest row first. */
    static List<Row> of(List<Burst> bursts) {
        List<List<Burst>> rows = new ArrayList<>();
        Map<Long, List<Burst>> renames = new HashMap<>();
        Map<Deleted, Burst> deletions = new HashMap<>();
        Map<Burst, List<Burst>> trees = new HashMap<>();
        // Backwards, as a tree is deleted from its leaves.
        for (Burst it : bursts.reversed()) {
            List<Burst> row;
            if (it.kind() == Kind.MAILBOX_RENAMED) {
                row = renames.computeIfAbsent(it.firstSeq, _ -> new ArrayList<>());
                row.addFirst(it);
            } else {
                row = nextInTree(it, deletions).map(trees::get).orElseGet(ArrayList::new);
                row.add(it);
            }
            if (it.kind() == Kind.MAILBOX_DELETED) {
                deletions.put(new Deleted(it.key.device(), it.key.mailbox()), it);
                trees.put(it, row);
            }
            if (row.size() == 1) {
                rows.add(row);
            }
        }
        return rows.stream()
                .map(it -> new Row(List.copyOf(it)))
                .sorted(Comparator.comparingLong(it -> -it.main().lastSeq))
                .toList();
    }

    /**
     * The deletion of the mailbox that a burst has emptied, or of the parent of the one that it has
     * deleted.
     */
    private static Optional<Burst> nextInTree(Burst burst, Map<Deleted, Burst> later) {
        if (!burst.step.deletes() || !burst.key.isPlain()) {
            return Optional.empty();
        }
        return burst.container
                .map(it -> later.get(new Deleted(burst.key.device(), it)))
                .filter(it ->
                        it.firstSeq < burst.firstReturn
                                && !it.first.isAfter(burst.last.plus(PastLimits.LOSS_PAUSE)));
    }

    Burst main() {
        return bursts.getFirst();
    }

    private Burst earliest() {
        return Collections.min(bursts, Comparator.comparingLong(it -> it.firstSeq));
    }

    public RowRange range() {
        Burst main = main();
        if (bursts.size() > 1 && main.kind() == Kind.MAILBOX_DELETED) {
            return new RowRange(
                    earliest().firstSeq, main.lastSeq, RowRange.TREE + main.key.mailbox().value());
        }
        boolean isNarrow = main.sharesRowId && main.key.cause() == Burst.Cause.USER;
        return new RowRange(
                main.firstSeq, main.lastSeq, isNarrow ? main.key.narrowPart() : main.key.part());
    }

    public Kind kind() {
        return main().key.abroad().isPresent() ? Kind.MOVED : main().kind();
    }

    /** By the name that it had then. */
    public MailboxName mailbox() {
        return main().mailbox().name();
    }

    /** The same with those below it. */
    public List<MailboxName> mailboxes() {
        return bursts.stream().map(it -> it.mailbox().name()).distinct().toList();
    }

    public Optional<FlagChange> flags() {
        return main().key.flags();
    }

    public Author author() {
        return main().author;
    }

    Instant first() {
        return earliest().first;
    }

    public Instant last() {
        return main().last;
    }

    public EmailSet emails() {
        return EmailSet.union(bursts, it -> it.emails);
    }

    /** The messages that it has moved to Trash, and that were deleted there. */
    public EmailSet emptied() {
        return EmailSet.union(bursts, it -> it.emptied);
    }

    /** Absent unless the log has an undo of it. */
    public Optional<Result> result() {
        List<Burst.Undo> undos = bursts.stream().flatMap(it -> it.undos.stream()).toList();
        long messages = EmailSet.union(undos, Burst.Undo::emails).intersect(emails()).size();
        return undos.stream()
                .max(Comparator.comparingLong(Burst.Undo::seq))
                .map(it -> new Result(range().undos(), it.time(), it.author(), messages));
    }

    /** Whether the log has an undo of it, and none of these messages waits for another one. */
    public boolean isUndone(EmailSet emails) {
        return bursts.stream().anyMatch(it -> !it.undos.isEmpty())
                && bursts.stream()
                        .allMatch(
                                it -> !it.isDisplaced && it.pending().intersect(emails).isEmpty());
    }
}
