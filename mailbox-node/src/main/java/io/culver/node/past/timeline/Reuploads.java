package io.culver.node.past.timeline;

import io.culver.mailbox.domain.DiscardedMail;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.model.AccountId;
import io.culver.model.MailboxId;
import io.culver.model.Origin;
import io.culver.model.ThreadId;
import io.culver.node.past.history.EmailSet;
import io.culver.node.past.history.PastChange;
import io.culver.node.past.history.PastLimits;
import io.culver.node.past.timeline.Lookalikes.Stored;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds deleted messages that the same device has uploaded again. Programs such as mbsync move mail
 * in this way, in either order. That is no loss, and an undo would double the mail.
 */
final class Reuploads {
    /** The size of the header field X-TUID, which mbsync adds to an upload. */
    private static final int MARK_OCTETS = 22;

    /** The thread comes from the header, so other messages seldom have the same key. */
    private record Key(long thread, long octets) {
        static Key of(NewMessage message, int moreOctets) {
            return new Key(
                    lacksIds(message) ? 0 : message.thread().value(),
                    message.size().octets() + moreOctets);
        }
    }

    /** Without a Message-ID, each upload is a thread of its own. */
    private static boolean lacksIds(NewMessage message) {
        return message.thread().equals(ThreadId.alone(message.email()));
    }

    /** The upload or deletion of one message. */
    private record Half(NewMessage message, MailboxId mailbox, Device device, Instant time) {}

    private record Pair(Half earlier, NewMessage later) {}

    private final AccountId account;
    private final Lookalikes lookalikes;
    private final SequencedMap<Key, Half> uploads = new LinkedHashMap<>();
    private final SequencedMap<Key, Half> deletions = new LinkedHashMap<>();

    Reuploads(AccountId account, Lookalikes lookalikes) {
        this.account = account;
        this.lookalikes = lookalikes;
    }

    /**
     * Returns the deleted messages that these replace. A copy in Trash or Junk replaces nothing.
     */
    EmailSet uploaded(PastChange at, MailboxState mailbox, List<NewMessage> messages) {
        var replaced = new EmailSet();
        if (DiscardedMail.kindOf(at.before(), mailbox).isPresent()) {
            return replaced;
        }
        Device device = Device.of(at.entry());
        remember(uploads, messages, it -> new Half(it, mailbox.id(), device, at.time()));
        for (Pair it :
                claim(deletions, messages, -MARK_OCTETS, half -> half.device.equals(device))) {
            uploads.remove(Key.of(it.later, 0));
            replaced.add(it.earlier.message.email());
        }
        return replaced;
    }

    /**
     * Returns those of the messages that were just uploaded to another mailbox.
     *
     * @param everDeleted these uploads replace nothing any more
     */
    EmailSet expunged(
            PastChange at, MailboxState mailbox, List<SelectedRows> rows, EmailSet everDeleted) {
        var replaced = new EmailSet();
        if (!(at.entry().origin() instanceof Origin.Login)) {
            return replaced;
        }
        Device device = Device.of(at.entry());
        Predicate<Half> isFirstHalf =
                it ->
                        !it.mailbox.equals(mailbox.id())
                                && !everDeleted.contains(it.message.email())
                                && it.device.equals(device)
                                && !at.time().isAfter(it.time.plus(PastLimits.LOSS_PAUSE));
        List<NewMessage> messages =
                NewMessage.stream(rows).limit(TimelineLimits.REUPLOADS).toList();
        remember(deletions, messages, it -> new Half(it, mailbox.id(), device, at.time()));
        for (Pair it : claim(uploads, messages, MARK_OCTETS, isFirstHalf)) {
            deletions.remove(Key.of(it.later, 0));
            replaced.add(it.later.email());
        }
        return replaced;
    }

    private static void remember(
            SequencedMap<Key, Half> halves,
            List<NewMessage> messages,
            Function<NewMessage, Half> half) {
        for (NewMessage it : messages) {
            halves.putLast(Key.of(it, 0), half.apply(it));
            if (halves.size() > TimelineLimits.REUPLOADS) {
                halves.pollFirstEntry();
            }
        }
    }

    /** Removes the halves that are the same mail as one of the messages. */
    private List<Pair> claim(
            Map<Key, Half> halves, List<NewMessage> messages, int mark, Predicate<Half> fits) {
        List<Pair> pairs = new ArrayList<>();
        for (NewMessage it : messages) {
            // Without ids, only the mark tells a move from another message of the same size.
            for (int more : lacksIds(it) ? new int[] {mark} : new int[] {mark, 0}) {
                Half half = halves.get(Key.of(it, more));
                if (half != null
                        && fits.test(half)
                        && half.message.sentDate().equals(it.sentDate())) {
                    halves.remove(Key.of(it, more));
                    pairs.add(new Pair(half, it));
                    break;
                }
            }
        }
        if (!pairs.isEmpty()) {
            lookalikes.read(
                    pairs.stream()
                            .flatMap(
                                    it -> Stream.of(stored(it.earlier.message), stored(it.later))));
            pairs.removeIf(it -> !lookalikes.areSame(stored(it.earlier.message), stored(it.later)));
        }
        return pairs;
    }

    private Stored stored(NewMessage message) {
        return new Stored(account, message.email());
    }
}
