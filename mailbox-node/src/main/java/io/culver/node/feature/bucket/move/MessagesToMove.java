package io.culver.node.feature.bucket.move;

import io.culver.mailbox.limits.ObjectLimits;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.model.EmailId;
import io.culver.node.feature.bucket.access.ObjectsConfig;
import io.culver.node.feature.bucket.domain.Label;
import io.culver.node.feature.bucket.domain.ObjectTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Chooses the messages of an account that move now. */
final class MessagesToMove {
    private final ContentAges contentAges;
    private final ObjectTimes times;
    private final ObjectsConfig config;
    private final Instant now;
    private final boolean isCommand;

    /** Contents in no mailbox move if their ids are in this range. */
    private final long othersFrom;

    private final long othersTo;

    /** Later contents do not count for a command. */
    private final long last;

    /**
     * @param now for a command, when it began
     * @param isCommand whether old mail moves without waiting for its neighbours
     * @param scanned as in the account's schedule
     */
    MessagesToMove(
            ContentAges contentAges,
            ObjectsConfig config,
            Instant now,
            boolean isCommand,
            long scanned) {
        this.contentAges = contentAges;
        this.config = config;
        times = config.times();
        this.now = now;
        this.isCommand = isCommand;
        othersFrom = scanned;
        othersTo = contentAges.lastSavedBy(now.minus(patience()));
        last = isCommand ? contentAges.lastSavedBy(now) : Long.MAX_VALUE;
    }

    private Duration patience() {
        return times.after().multipliedBy(ObjectLimits.PATIENCE);
    }

    /** The partitions in which something may move. */
    NavigableSet<Long> partitions() {
        NavigableSet<Long> all = new TreeSet<>(contentAges.partitions());
        if (othersFrom < othersTo) {
            contentAges.partitions(othersFrom, othersTo).forEach(all::add);
        }
        return all;
    }

    /** Below which id no upload can add a content any more, and all have been looked at. */
    long scanned() {
        return Math.max(
                othersFrom,
                Math.min(othersTo, contentAges.lastSavedBy(now.minus(RetentionLimits.LEAST_AGE))));
    }

    /**
     * The ids that move, ascending. Mail waits until its partition is complete and old, or until
     * some of it has waited too long. Expunged mail usually expires before it is due.
     */
    List<EmailId> of(long partition, Label label, Visit visit) {
        Set<EmailId> named = label.emails(_ -> true);
        List<EmailId> unnamed =
                ContentAges.ids(partition)
                        .filter(it -> !named.contains(it) && it.value() <= last)
                        .toList();
        List<Instant> ages =
                unnamed.stream()
                        .filter(contentAges::contains)
                        .map(contentAges::since)
                        .sorted()
                        .toList();
        boolean isDue = isCommand;
        if (!ages.isEmpty()) {
            Instant due = ages.getFirst().plus(patience());
            Instant allOld = ages.getLast().plus(times.after());
            due = contentAges.isComplete(partition) && allOld.isBefore(due) ? allOld : due;
            isDue |= !due.isAfter(now);
            if (due.isAfter(now)) {
                visit.dueAt(due);
            }
        }
        Set<EmailId> early = early(unnamed, visit);
        Instant old = isDue ? now.minus(times.after()) : Instant.MIN;
        return unnamed.stream()
                .filter(it ->
                        contentAges.contains(it)
                                ? early.contains(it) || !contentAges.since(it).isAfter(old)
                                : it.value() >= othersFrom && it.value() < othersTo)
                .toList();
    }

    /** All large messages, once the first has waited. */
    private Set<EmailId> early(List<EmailId> unnamed, Visit visit) {
        Set<EmailId> large =
                unnamed.stream()
                        .filter(it ->
                                contentAges.contains(it) && config.isLarge(contentAges.octets(it)))
                        .collect(Collectors.toSet());
        Optional<Instant> due =
                large.stream()
                        .map(contentAges::since)
                        .min(Comparator.naturalOrder())
                        .map(it -> it.plus(times.early()))
                        .filter(it -> it.isAfter(now) && !isCommand);
        due.ifPresent(visit::dueAt);
        return due.isPresent() ? Set.of() : large;
    }
}
