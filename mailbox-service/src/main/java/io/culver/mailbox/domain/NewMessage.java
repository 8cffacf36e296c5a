package io.culver.mailbox.domain;

import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.Flags;
import io.culver.model.InternalDate;
import io.culver.model.MessageRow;
import io.culver.model.ThreadId;
import io.culver.model.Uid;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A message to be appended. Its content is already stored.
 *
 * @param sentDate date of the Date field, which SENTON, SENTBEFORE and SENTSINCE compare. Absent if
 *     its year does not have four digits, as IMAP cannot express it. RFC 9051 §9
 */
public record NewMessage(
        EmailId email,
        DataSize size,
        Flags flags,
        InternalDate internalDate,
        Optional<LocalDate> sentDate,
        ThreadId thread) {
    public NewMessage {
        sentDate = sentDate.filter(it -> it.getYear() >= 0 && it.getYear() <= 9999);
    }

    /** All messages of a mailbox, to be appended to another one. */
    public static List<NewMessage> all(Messages messages) {
        return all(messages.all());
    }

    /** These messages of a mailbox, to be appended to another one. */
    public static List<NewMessage> all(List<SelectedRows> selected) {
        // No stream: a replay calls this for each change, mostly with one message.
        List<NewMessage> all = new ArrayList<>();
        for (SelectedRows it : selected) {
            BitSet rows = it.rows();
            for (int row = rows.nextSetBit(0); row >= 0; row = rows.nextSetBit(row + 1)) {
                all.add(of(it.segment(), row));
            }
        }
        return Collections.unmodifiableList(all);
    }

    /** As {@link #all(List)}, one segment at a time. */
    public static Stream<NewMessage> stream(List<SelectedRows> selected) {
        return selected.stream()
                .flatMap(it -> it.rows().stream().mapToObj(row -> of(it.segment(), row)));
    }

    /** One message of a mailbox, to be appended to another one. */
    public static NewMessage of(Segment segment, int row) {
        return new NewMessage(
                segment.email(row),
                segment.size(row),
                segment.flags().get(row),
                segment.internalDate(row),
                segment.sentDate(row),
                segment.thread(row));
    }

    MessageRow row(Uid uid, Stamp stamp) {
        return new MessageRow(
                uid, email, thread, flags, stamp.seq(), size, internalDate, stamp.time());
    }

    /** This message with other flags. */
    public NewMessage withFlags(Flags others) {
        return new NewMessage(email, size, others, internalDate, sentDate, thread);
    }

    /** What two runs of a restore give their duplicates of one message alike. */
    public record Likeness(ThreadId thread, DataSize size, InternalDate internalDate) {}

    public Likeness likeness() {
        return new Likeness(thread, size, internalDate);
    }
}
