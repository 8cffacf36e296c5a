package io.culver.mailbox.search;

import io.culver.mailbox.domain.Messages;
import io.culver.mailbox.domain.Segment;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.mailbox.order.MessageKeys;
import io.culver.model.EmailId;
import io.culver.model.Uid;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;

/**
 * The sort keys of those messages of a mailbox that were sorted before, by ascending UID.
 * Immutable. As contents never change, keys are only made for other messages.
 */
final class MailboxKeys {
    static final MailboxKeys NONE = new MailboxKeys(new long[0], List.of());

    /** The heap that one UID takes. */
    private static final int UID_OCTETS = 8;

    private static final BitSet NO_ROWS = new BitSet();

    private final long[] uids;
    private final List<MessageKeys> keys;
    private final long octets;

    private MailboxKeys(long[] uids, List<MessageKeys> keys) {
        this.uids = uids;
        this.keys = keys;
        octets = keys.stream().mapToLong(it -> octets(it)).sum();
    }

    /** The heap that one message takes here. */
    static long octets(MessageKeys keys) {
        return keys.octets() + UID_OCTETS;
    }

    /** Finds the keys of messages that {@link #with} was called for. */
    Function<Uid, MessageKeys> ascending() {
        return new Ascending();
    }

    /** Finds keys by ascending UID. */
    private final class Ascending implements Function<Uid, MessageKeys> {
        private int at;

        @Override
        public MessageKeys apply(Uid uid) {
            while (uids[at] < uid.value()) {
                at++;
            }
            return keys.get(at);
        }
    }

    /** The approximate heap usage. */
    long octets() {
        return octets;
    }

    /**
     * Adds the keys of these messages, and drops those of expunged ones.
     *
     * @param messages the mailbox's current messages
     * @param wanted some of them
     * @param make makes the keys of contents, in the order of the list
     */
    MailboxKeys with(
            Messages messages,
            List<SelectedRows> wanted,
            Function<List<EmailId>, List<MessageKeys>> make) {
        int most = uids.length + wanted.stream().mapToInt(it -> it.rows().cardinality()).sum();
        long[] now = new long[most];
        MessageKeys[] all = new MessageKeys[most];
        int count = 0;
        int old = 0;
        int nextWanted = 0;
        List<EmailId> missing = new ArrayList<>();
        int[] places = new int[most];
        List<Segment> segments = messages.segments();
        for (int i = 0; i < segments.size(); i++) {
            Segment segment = segments.get(i);
            boolean isWanted = nextWanted < wanted.size() && wanted.get(nextWanted).position() == i;
            BitSet rows = isWanted ? wanted.get(nextWanted++).rows() : NO_ROWS;
            for (int row = 0; row < segment.count(); row++) {
                long uid = segment.uid(row).value();
                while (old < uids.length && uids[old] < uid) {
                    old++;
                }
                if (old < uids.length && uids[old] == uid) {
                    now[count] = uid;
                    all[count++] = keys.get(old);
                } else if (rows.get(row)) {
                    places[missing.size()] = count;
                    missing.add(segment.email(row));
                    now[count++] = uid;
                }
            }
        }
        if (missing.isEmpty() && count == uids.length) {
            return this;
        }
        List<MessageKeys> made = make.apply(missing);
        for (int i = 0; i < made.size(); i++) {
            all[places[i]] = made.get(i);
        }
        return new MailboxKeys(Arrays.copyOf(now, count), List.of(Arrays.copyOf(all, count)));
    }
}
