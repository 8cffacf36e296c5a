package io.culver.imap.pop3;

import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.store.OpenMailbox;
import io.culver.model.ContentRange;
import io.culver.model.EmailId;
import io.culver.model.Flag;
import io.culver.model.MessageRows;
import io.culver.model.Span;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.runtime.memory.Lease;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;

/** The messages of a maildrop in the order of their UIDs, in columns. Indexes begin at 0. */
final class MessageList {
    private static final int OCTETS_OF_MESSAGE = 16;

    private int[] uids;
    private long[] emails;
    private int[] sizes;
    private int count;

    private MessageList(int room) {
        uids = new int[room];
        emails = new long[room];
        sizes = new int[room];
    }

    /** Reads the newest {@link FrontendLimits#MAILDROP} messages that lack the keyword. */
    static MessageList of(OpenMailbox mailbox, Optional<Flag> hiding, Lease lease) {
        UidSet all = mailbox.snapshot().uids();
        int room = (int) Math.min(all.size(), 2L * FrontendLimits.MAILDROP);
        lease.require((long) room * OCTETS_OF_MESSAGE);
        var list = new MessageList(room);
        if (!all.isEmpty()) {
            mailbox.rows(all, rows -> list.add(rows, hiding));
        }
        mailbox.releaseUids();
        list.keepNewest(Math.min(list.count, FrontendLimits.MAILDROP));
        lease.hold((long) list.count * OCTETS_OF_MESSAGE);
        return list;
    }

    private void add(MessageRows rows, Optional<Flag> hiding) {
        for (int row = 0; row < rows.size(); row++) {
            if (hiding.isPresent() && rows.flags(row).contains(hiding.get())) {
                continue;
            }
            if (count == uids.length) {
                keepNewest(2 * FrontendLimits.MAILDROP);
            }
            uids[count] = rows.uids()[row];
            emails[count] = rows.emails()[row];
            sizes[count++] = Math.toIntExact(rows.sizes()[row]);
        }
    }

    /** Drops what exceeds the limit, and leaves columns with this much room. */
    private void keepNewest(int room) {
        int first = Math.max(0, count - FrontendLimits.MAILDROP);
        if (first > 0 || room != uids.length) {
            uids = Arrays.copyOfRange(uids, first, first + room);
            emails = Arrays.copyOfRange(emails, first, first + room);
            sizes = Arrays.copyOfRange(sizes, first, first + room);
            count -= first;
        }
    }

    int count() {
        return count;
    }

    Uid uid(int index) {
        return new Uid(Integer.toUnsignedLong(uids[index]));
    }

    UidSet uids(BitSet indexes) {
        UidSet.Builder all = UidSet.builder();
        indexes.stream().mapToObj(this::uid).forEach(uid -> all.add(uid, uid));
        return all.build();
    }

    int size(int index) {
        return sizes[index];
    }

    ContentRange range(int index, long offset, long length) {
        return new ContentRange(new EmailId(emails[index]), new Span(offset, length));
    }
}
