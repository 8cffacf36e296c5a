package io.culver.node.feature.past.history;

import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.model.FlagChange;
import io.culver.model.MailboxName;
import io.culver.model.Origin;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.time.Instant;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;

/** Counts what each device has changed. */
public final class DeviceActivity implements MailVisitor {
    private final Instant since;
    private final Authors authors;

    /** The device with the latest change is the last one. */
    private final LinkedHashMap<Author.Device, Tally> devices = new LinkedHashMap<>();

    /**
     * The changes of one device. A message counts each time that it is changed.
     *
     * @param author of its last change
     * @param sessions the latest ones, the last one first
     * @param mailboxes that it deleted or renamed
     */
    public record Device(
            Author author,
            List<String> sessions,
            Instant first,
            Instant last,
            long appended,
            long copied,
            long moved,
            long flagged,
            long expunged,
            long mailboxes) {}

    private enum Count {
        APPENDED,
        COPIED,
        MOVED,
        FLAGGED,
        EXPUNGED,
        MAILBOXES
    }

    private static final class Tally {
        final Map<Count, Long> counts = new EnumMap<>(Count.class);
        final SequencedSet<String> sessions = new LinkedHashSet<>();
        final Instant first;
        Instant last;
        Author author;

        Tally(Instant first, Author author) {
            this.first = first;
            this.last = first;
            this.author = author;
        }

        long of(Count count) {
            return counts.getOrDefault(count, 0L);
        }

        Device device() {
            return new Device(
                    author,
                    List.copyOf(sessions.reversed()),
                    first,
                    last,
                    of(Count.APPENDED),
                    of(Count.COPIED),
                    of(Count.MOVED),
                    of(Count.FLAGGED),
                    of(Count.EXPUNGED),
                    of(Count.MAILBOXES));
        }
    }

    DeviceActivity(Instant since, Authors authors) {
        this.since = since;
        this.authors = authors;
    }

    /** The device with the latest change first. */
    List<Device> devices() {
        return devices.sequencedValues().reversed().stream().map(Tally::device).toList();
    }

    private void count(PastChange at, Count count, long more) {
        if (at.time().isBefore(since) || !(at.entry().origin() instanceof Origin.Login login)) {
            return;
        }
        Author.Device device = Author.deviceOf(at.entry()).orElseThrow();
        Tally tally = devices.computeIfAbsent(device, _ -> new Tally(at.time(), authors.of(at)));
        devices.putLast(device, tally);
        tally.counts.merge(count, more, Long::sum);
        tally.last = at.time();
        tally.author = new Author(login, tally.author.guest(), tally.author.guestName());
        tally.sessions.addLast(login.session());
        if (tally.sessions.size() > PastLimits.SESSIONS) {
            tally.sessions.removeFirst();
        }
        if (devices.size() > PastLimits.DEVICES) {
            devices.pollFirstEntry();
        }
    }

    @Override
    public void deleted(PastChange at, MailboxState mailbox) {
        count(at, Count.MAILBOXES, 1);
        count(at, Count.EXPUNGED, mailbox.messages().count());
    }

    @Override
    public void renamed(PastChange at, MailboxName from, MailboxName to) {
        count(at, Count.MAILBOXES, 1);
    }

    @Override
    public void appended(
            PastChange at, MailboxState mailbox, Uid first, List<NewMessage> messages) {
        count(at, Count.APPENDED, messages.size());
    }

    @Override
    public void transferred(PastChange at, Transfer transfer) {
        count(at, transfer.isMove() ? Count.MOVED : Count.COPIED, transfer.uids().size());
    }

    @Override
    public void flagged(PastChange at, MailboxState mailbox, UidSet uids, FlagChange change) {
        count(at, Count.FLAGGED, uids.size());
    }

    @Override
    public void expunged(PastChange at, MailboxState mailbox, UidSet uids) {
        count(at, Count.EXPUNGED, uids.size());
    }
}
