package io.culver.mailbox.email;

import io.culver.mailbox.domain.IdSet;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Segment;
import io.culver.model.EmailId;
import io.culver.model.MailboxId;
import io.culver.model.ModSeq;
import io.culver.model.email.EmailMailbox;
import io.culver.model.email.EmailRow;
import io.culver.model.email.ObjectChanges;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What differs between two states for one user. An email counts as updated even if its copies were
 * changed and changed back: the client may have read it in between.
 */
public final class Difference {
    enum Kind {
        CREATED,
        UPDATED,
        DESTROYED
    }

    private final EmailView before;
    private final EmailView after;
    private final IdSet emails = new IdSet();
    private final IdSet threads = new IdSet();

    /** All emails of the threads that have a changed copy. */
    private final List<EmailRow> earlier;

    private final List<EmailRow> later;

    Difference(EmailView before, EmailView after) {
        this.before = before;
        this.after = after;
        Stream.concat(before.readable().keySet().stream(), after.readable().keySet().stream())
                .distinct()
                .forEach(it -> compare(segments(before, it), segments(after, it)));
        earlier = before.emails(it -> it.withThreads(threads));
        later = after.emails(it -> it.withThreads(threads));
    }

    private static List<Segment> segments(EmailView view, MailboxId id) {
        MailboxState mailbox = view.readable().get(id);
        return mailbox == null ? List.of() : mailbox.messages().segments();
    }

    private void compare(List<Segment> old, List<Segment> present) {
        var one = new Cursor(old, present);
        var other = new Cursor(present, old);
        while (Math.min(one.uid(), other.uid()) < Long.MAX_VALUE) {
            if (one.uid() == other.uid()) {
                boolean differs = !one.modSeq().equals(other.modSeq());
                one.pass(differs);
                other.pass(differs);
            } else {
                (one.uid() < other.uid() ? one : other).pass(true);
            }
        }
    }

    /** Walks the rows of the segments that the other state does not share. */
    private final class Cursor {
        private final Deque<Segment> left;
        private int row;

        Cursor(List<Segment> segments, List<Segment> others) {
            left = new ArrayDeque<>(segments);
            left.removeAll(new HashSet<>(others));
        }

        long uid() {
            return left.isEmpty() ? Long.MAX_VALUE : left.getFirst().uid(row).value();
        }

        ModSeq modSeq() {
            return left.getFirst().modSeq(row);
        }

        void pass(boolean hasChanged) {
            Segment it = left.getFirst();
            if (hasChanged) {
                emails.add(it.email(row).value());
                threads.add(it.thread(row).value());
            }
            if (++row == it.count()) {
                left.removeFirst();
                row = 0;
            }
        }
    }

    /** The changed emails as they were, or all emails of their threads. */
    public List<EmailRow> earlier(boolean withThreads) {
        return withThreads ? earlier : changed(earlier);
    }

    /** The same as they are. */
    public List<EmailRow> later(boolean withThreads) {
        return withThreads ? later : changed(later);
    }

    private List<EmailRow> changed(List<EmailRow> all) {
        return all.stream().filter(it -> emails.contains(it.id().value())).toList();
    }

    NavigableMap<Long, Kind> of(ObjectChanges.Type type) {
        return switch (type) {
            case EMAIL ->
                    kinds(
                            grouped(changed(earlier), it -> it.id().value()),
                            grouped(changed(later), it -> it.id().value()),
                            _ -> true);
            case THREAD ->
                    kinds(
                            grouped(earlier, it -> it.thread().value()),
                            grouped(later, it -> it.thread().value()),
                            _ -> false);
            case MAILBOX -> {
                IdSet touched =
                        IdSet.of(
                                Stream.concat(earlier.stream(), later.stream())
                                        .flatMap(it -> it.mailboxes().stream())
                                        .mapToLong(MailboxId::value));
                boolean isAll = !before.trash().equals(after.trash());
                yield kinds(
                        mailboxes(before),
                        mailboxes(after),
                        it ->
                                isAll
                                        || touched.contains(it)
                                        || !lastChange(before, it).equals(lastChange(after, it)));
            }
        };
    }

    private static Optional<ModSeq> lastChange(EmailView view, long mailbox) {
        return Optional.ofNullable(view.readable().get(new MailboxId(mailbox)))
                .map(MailboxState::highestModSeq);
    }

    /** Whether the same mailboxes exist, with the same properties but their counts. */
    boolean isOnlyCounts() {
        return mailboxes(before).equals(mailboxes(after));
    }

    private static Map<Long, EmailMailbox> mailboxes(EmailView view) {
        return view.mailboxes(Map.of()).stream()
                .collect(Collectors.toMap(it -> it.id().value(), it -> it));
    }

    private static Map<Long, List<EmailId>> grouped(
            List<EmailRow> rows, Function<EmailRow, Long> key) {
        return rows.stream()
                .collect(
                        Collectors.groupingBy(
                                key, Collectors.mapping(EmailRow::id, Collectors.toList())));
    }

    private static <T> NavigableMap<Long, Kind> kinds(
            Map<Long, T> old, Map<Long, T> present, LongPredicate isTouched) {
        NavigableMap<Long, Kind> kinds = new TreeMap<>();
        old.keySet().stream()
                .filter(it -> !present.containsKey(it))
                .forEach(it -> kinds.put(it, Kind.DESTROYED));
        present.forEach((id, value) -> {
            if (!value.equals(old.get(id)) || isTouched.test(id)) {
                kinds.put(id, old.containsKey(id) ? Kind.UPDATED : Kind.CREATED);
            }
        });
        return kinds;
    }
}
