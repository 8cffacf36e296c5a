package io.culver.node.feature.bucket.move;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Segment;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.Lives;
import io.culver.model.MessageRow;
import io.culver.node.feature.bucket.domain.Label;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The contents in an account's mailboxes, with their ages. */
public final class ContentAges {
    /** For each partition; zero where an email id is in no mailbox. */
    private final NavigableMap<Long, Part> parts = new TreeMap<>();

    private final long nextEmail;
    private final Lives lives;

    /** Times are seconds since 1970, and at least 1. */
    private static final class Part {
        private final long[] since = new long[Label.EMAILS];
        private final long[] saved = new long[Label.EMAILS];
        private final int[] octets = new int[Label.EMAILS];
    }

    /** Without any content yet. */
    public ContentAges(EmailId nextEmail, Lives lives) {
        this.lives = lives;
        this.nextEmail = nextEmail.value();
    }

    public static ContentAges of(AccountState state) {
        var contentAges = new ContentAges(state.nextEmail(), state.lives());
        for (MailboxState mailbox : state.mailboxes()) {
            for (Segment segment : mailbox.messages().segments()) {
                for (int i = 0; i < segment.count(); i++) {
                    MessageRow row = segment.row(i);
                    contentAges.add(
                            row.email(), row.size(), row.internalDate().instant(), row.saved());
                }
            }
        }
        return contentAges;
    }

    /**
     * Adds a message. A content is as old as the earliest time at which one of its messages was
     * received or saved.
     */
    public void add(EmailId email, DataSize size, Instant received, Instant saved) {
        Part part = parts.computeIfAbsent(Label.partition(email), _ -> new Part());
        int at = index(email);
        part.saved[at] = earlier(part.saved[at], saved);
        part.since[at] = earlier(earlier(part.since[at], received), saved);
        part.octets[at] = Math.toIntExact(size.octets());
    }

    private static long earlier(long known, Instant time) {
        long seconds = Math.max(1, time.getEpochSecond());
        return known == 0 ? seconds : Math.min(known, seconds);
    }

    private static int index(EmailId email) {
        return (int) (email.value() % Label.EMAILS);
    }

    NavigableSet<Long> partitions() {
        return parts.navigableKeySet();
    }

    /** The partitions of the email ids in this range that no life has skipped. */
    LongStream partitions(long from, long last) {
        return lives.emailsBelow(last + 1).stream()
                .filter(it -> it.to() > from)
                .flatMapToLong(it ->
                        LongStream.rangeClosed(
                                Math.max(from, it.from()) / Label.EMAILS,
                                (it.to() - 1) / Label.EMAILS));
    }

    /** Whether all email ids of a partition are reserved. */
    boolean isComplete(long partition) {
        return nextEmail >= (partition + 1) * Label.EMAILS;
    }

    static Stream<EmailId> ids(long partition) {
        return LongStream.range(
                        Math.max(1, partition * Label.EMAILS), (partition + 1) * Label.EMAILS)
                .mapToObj(EmailId::new);
    }

    boolean contains(EmailId email) {
        Part part = parts.get(Label.partition(email));
        return part != null && part.since[index(email)] != 0;
    }

    Instant since(EmailId email) {
        return Instant.ofEpochSecond(part(email).since[index(email)]);
    }

    long octets(EmailId email) {
        return part(email).octets[index(email)];
    }

    private Part part(EmailId email) {
        return Objects.requireNonNull(parts.get(Label.partition(email)));
    }

    /**
     * The highest email id that was saved at this time or before; 0 if none. Lower ones were
     * reserved earlier.
     */
    long lastSavedBy(Instant time) {
        for (Map.Entry<Long, Part> each : parts.descendingMap().entrySet()) {
            long[] saved = each.getValue().saved;
            for (int at = Label.EMAILS - 1; at >= 0; at--) {
                if (saved[at] != 0 && saved[at] <= time.getEpochSecond()) {
                    return each.getKey() * Label.EMAILS + at;
                }
            }
        }
        return 0;
    }
}
