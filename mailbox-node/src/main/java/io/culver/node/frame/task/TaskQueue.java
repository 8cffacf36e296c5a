package io.culver.node.frame.task;

import io.culver.model.MailError;
import io.culver.model.MailException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The tasks that wait or run, as one row: a single compare-and-set gives a number, finds a
 * repetition, checks the bounds, or claims a task. It is all that an idle node reads. The tasks of
 * a user wait in such a row of their account instead.
 *
 * @param last the latest number
 * @param sections those of {@link TaskRows} that may have rows, ascending
 * @param swept when ended tasks were last deleted
 * @param holders the nodes that know of tasks in the queues of accounts
 */
public record TaskQueue(
        long last, List<Entry> open, List<Long> sections, Instant swept, List<String> holders) {
    static final TaskQueue EMPTY = new TaskQueue(0, List.of(), List.of(), Instant.EPOCH, List.of());

    /**
     * A task that has not ended.
     *
     * @param node the one that has claimed or reserved it
     * @param claims how often it was claimed
     */
    public record Entry(long number, Request request, Optional<String> node, int claims) {}

    /**
     * What makes two starts the same.
     *
     * @param caller a hash of the caller's key
     * @param isBulk whether it may take hours; such tasks have a lane of their own
     * @param digest a hash of the arguments
     * @param account the id of the account in whose queue it waits
     */
    public record Request(
            String operation,
            String caller,
            boolean isOfUser,
            boolean isBulk,
            String digest,
            Optional<String> account) {
        /** One for the common queue. */
        Request(String operation, String caller, boolean isOfUser, boolean isBulk, String digest) {
            this(operation, caller, isOfUser, isBulk, digest, Optional.empty());
        }
    }

    Optional<Entry> find(Request request) {
        return open.stream().filter(it -> it.request().equals(request)).findFirst();
    }

    Optional<Entry> find(long number) {
        return open.stream().filter(it -> it.number() == number).findFirst();
    }

    /**
     * Adds a task unless it is there. Fails with {@code LIMIT}.
     *
     * @param node if others may claim the task only when that one is silent
     */
    TaskQueue with(Request request, Optional<String> node) {
        return find(request).isPresent() ? this : numbering().with(request, last + 1, node);
    }

    /** The same with a number of the common queue. */
    TaskQueue with(Request request, long number) {
        return with(request, number, Optional.empty());
    }

    private TaskQueue with(Request request, long number, Optional<String> node) {
        if (find(request).isPresent()) {
            return this;
        }
        requireRoom(request);
        var added = new Entry(number, request, node, 0);
        return new TaskQueue(
                last,
                Stream.concat(open.stream(), Stream.of(added)).toList(),
                sections,
                swept,
                holders);
    }

    /** Gives the next number. */
    TaskQueue numbering() {
        List<Long> more =
                Stream.concat(sections.stream(), Stream.of(TaskRows.section(last + 1)))
                        .distinct()
                        .toList();
        // A new section makes a sweep due, so that the count of ended tasks stays bounded.
        return new TaskQueue(
                last + 1, open, more, more.equals(sections) ? swept : Instant.EPOCH, holders);
    }

    TaskQueue withHolder(String node) {
        return new TaskQueue(
                last,
                open,
                sections,
                swept,
                Stream.concat(holders.stream(), Stream.of(node)).distinct().toList());
    }

    TaskQueue withoutHolders(Collection<String> nodes) {
        return new TaskQueue(
                last,
                open,
                sections,
                swept,
                holders.stream().filter(it -> !nodes.contains(it)).toList());
    }

    void requireRoom(Request request) {
        int most = request.isOfUser() ? TaskLimits.OPEN_OF_USER : TaskLimits.OPEN_OF_ADMINISTRATOR;
        if (count(it -> it.request().caller().equals(request.caller())) >= most) {
            throw new MailException(
                    MailError.LIMIT,
                    most + " of your tasks have not ended: wait for one, or cancel one");
        }
        if (open.size() >= TaskLimits.OPEN
                || (request.isOfUser()
                        && count(it -> it.request().isOfUser()) >= TaskLimits.OPEN_OF_ALL_USERS)) {
            throw new MailException(MailError.LIMIT, "too many tasks are waiting: try again later");
        }
    }

    long count(Predicate<Entry> counts) {
        return open.stream().filter(counts).count();
    }

    /** Gives a task to a node, or to none. Changes nothing if it was claimed since it was read. */
    TaskQueue assign(Entry seen, Optional<String> node) {
        var next =
                new Entry(
                        seen.number(),
                        seen.request(),
                        node,
                        seen.claims() + (node.isPresent() ? 1 : 0));
        return new TaskQueue(
                last,
                open.stream().map(it -> it.equals(seen) ? next : it).toList(),
                sections,
                swept,
                holders);
    }

    TaskQueue without(long number) {
        return new TaskQueue(
                last,
                open.stream().filter(it -> it.number() != number).toList(),
                sections,
                swept,
                holders);
    }

    TaskQueue sweptAt(Instant time) {
        return new TaskQueue(last, open, sections, time, holders);
    }

    TaskQueue withoutSection(long section) {
        return new TaskQueue(
                last, open, sections.stream().filter(it -> it != section).toList(), swept, holders);
    }
}
