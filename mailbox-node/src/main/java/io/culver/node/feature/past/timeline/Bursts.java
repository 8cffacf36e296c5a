package io.culver.node.feature.past.timeline;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.model.MailboxId;
import io.culver.node.feature.past.history.Authors;
import io.culver.node.feature.past.history.EmailSet;
import io.culver.node.feature.past.history.PastChange;
import io.culver.node.feature.past.history.PastLimits;
import io.culver.node.feature.past.timeline.Burst.Cause;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Gathers steps into {@link Burst}s, and bounds their number. */
final class Bursts {
    private final Instant since;
    private final Authors authors;
    private final Wanted wanted;
    private final Returns returns;
    private final Set<Burst> all = new LinkedHashSet<>();
    private final List<Burst> selected = new ArrayList<>();
    private final Map<Burst.Key, Burst> latest = new HashMap<>();
    private final Map<Burst.Key, Burst> latestOfRowId = new HashMap<>();
    private final Map<Burst.Key, Burst> latestOfLossId = new HashMap<>();
    private final Map<MailboxId, Burst> trashedMailboxes = new HashMap<>();
    private final EmailSet duplicates = new EmailSet();
    private long held;

    /**
     * The bursts that are needed with their messages. Without selections, all are listed.
     *
     * @param since the messages of earlier changes are not needed
     */
    record Wanted(List<Selection> selections, Instant since) {
        static final Wanted LIST = new Wanted(List.of(), Instant.MIN);

        static Wanted of(Selection one) {
            return new Wanted(List.of(one), Instant.MIN);
        }
    }

    /** Ignores the changes before {@code since}, whose mail is no longer kept. */
    Bursts(Instant since, Authors authors, Wanted wanted) {
        this.since = since;
        this.authors = authors;
        this.wanted = wanted;
        returns = new Returns(authors);
    }

    Returns returns() {
        return returns;
    }

    /** What a restore has copied of mail that was still there. Tidying it away is no loss. */
    EmailSet duplicates() {
        return duplicates;
    }

    boolean isList() {
        return wanted.selections.isEmpty();
    }

    /** In the order of their beginnings. */
    List<Burst> found() {
        keepLargest();
        return List.copyOf(isList() ? all : selected);
    }

    private void keepLargest() {
        all.removeIf(it -> !it.isWorthARow());
        all.stream()
                .sorted(Comparator.comparingLong(it -> it.isOfForwards() ? -1 : it.emails.size()))
                .limit(Math.max(0, all.size() - TimelineLimits.ROWS))
                .toList()
                .forEach(all::remove);
        Set<Burst> kept = new HashSet<>(all);
        kept.addAll(selected);
        List.of(latest, latestOfRowId, latestOfLossId, trashedMailboxes)
                .forEach(it -> it.values().retainAll(kept));
        returns.retain(kept);
    }

    void unmark(PastChange at, MailboxState mailbox, EmailSet emails) {
        for (Burst it : returns.unmarked(at, mailbox, emails)) {
            all.remove(it);
            latest.remove(it.key, it);
        }
    }

    void follow(MailboxId source, MailboxId target, EmailSet emails) {
        if (!isList()) {
            returns.awaiting(emails).forEach(it -> it.follow(source, target, emails));
        }
    }

    /** Whether the mailbox was moved to Trash in the accident that now deletes it. */
    boolean wasJustTrashed(PastChange at, MailboxState mailbox) {
        Burst it = trashedMailboxes.get(mailbox.id());
        return it != null && Returns.isOneAccident(it, at);
    }

    /** Adds a step to its burst, and returns that; absent if the step is of no interest. */
    @CanIgnoreReturnValue
    Optional<Burst> add(PastChange at, Step made, List<SelectedRows> rows, EmailSet emails) {
        if (at.time().isBefore(since)) {
            return Optional.empty();
        }
        // An undo that removes mail needs a row, or nothing would bring that mail back.
        boolean isQuietUndo = at.undoes().isPresent() && !made.removes();
        Step step = isQuietUndo ? made.with(Cause.UNDO) : made;
        List<Selection> selecting = new ArrayList<>(wanted.selections);
        selecting.removeIf(it -> !it.includes(at, step));
        if (isQuietUndo && selecting.isEmpty()) {
            return Optional.empty();
        }
        Burst burst = open(at, step, !selecting.isEmpty());
        burst.add(at, emails);
        returns.await(burst, emails);
        selecting.forEach(it -> it.added(burst));
        if (step.loses()) {
            noteSharedIds(at, burst);
            if (!duplicates.isEmpty()) {
                burst.excused.addAll(emails.intersect(duplicates));
            }
        }
        if (burst.isSelected) {
            hold(burst, at.time().isBefore(wanted.since) ? List.of() : rows, emails);
        }
        return Optional.of(burst);
    }

    private Burst open(PastChange at, Step step, boolean isSelected) {
        Burst known = latest.get(step.key());
        if (known != null && known.isSelected == isSelected && known.continuesAt(at.time())) {
            return known;
        }
        if (all.size() >= 2 * TimelineLimits.ROWS) {
            keepLargest();
        }
        var burst = new Burst(at, step, authors.of(at), isSelected);
        (isSelected ? selected : all).add(burst);
        latest.put(burst.key, burst);
        if (burst.isOfMailbox() && step.trashes()) {
            trashedMailboxes.put(burst.key.mailbox(), burst);
        }
        return burst;
    }

    /**
     * Ids of version 0.4 keep their meaning, so a burst that is only a part of that needs another
     * one.
     */
    private void noteSharedIds(PastChange at, Burst burst) {
        Predicate<Burst> isBeside = it -> !it.key.equals(burst.key) && it.continuesAt(at.time());
        Burst other = latestOfLossId.put(burst.key.ofEarlierLoss(), burst);
        if (other != null && isBeside.test(other)) {
            other.sharesLossId = true;
            burst.sharesLossId = true;
        }
        if (burst.kind() == Burst.Kind.DELETED && burst.key.cause() != Cause.DRAFT) {
            other = latestOfRowId.put(burst.key.ofEarlierRow(), burst);
            if (other != null && isBeside.test(other)) {
                other.sharesRowId = true;
                burst.sharesRowId = true;
            }
        }
    }

    private void hold(Burst burst, List<SelectedRows> rows, EmailSet emails) {
        held += (long) PastLimits.MESSAGES_PER_DELETION * Math.max(1, rows.size());
        for (SelectedRows it : rows) {
            held += it.rows().cardinality();
        }
        if (held > PastLimits.LOST_MESSAGES) {
            throw MailboxLimit.UNDELETED_MESSAGES.refusal();
        }
        rows.forEach(it -> burst.rows.add(it.compact()));
        if (burst.step.target().isPresent()) {
            burst.whereabouts.computeIfAbsent(burst.place(), _ -> new EmailSet()).addAll(emails);
        }
    }
}
