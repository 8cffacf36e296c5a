package io.culver.node.feature.past.timeline;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mailbox.domain.DiscardedMail;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.mailbox.domain.TwinKey;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailboxId;
import io.culver.model.Origin;
import io.culver.model.SpecialUse;
import io.culver.node.feature.past.history.EmailSet;
import io.culver.node.feature.past.history.PastChange;
import io.culver.node.feature.past.history.PastLimits;
import io.culver.node.feature.past.timeline.Lookalikes.Stored;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds deleted messages that the same device has uploaded again. Programs such as Outlook and
 * mbsync move mail in this way, in either order. That is no loss, and an undo would double the
 * mail.
 */
final class Reuploads {
    /** The upload or deletion of one message. */
    private record Half(
            NewMessage message,
            MailboxId mailbox,
            Optional<SpecialUse> bin,
            Device device,
            Instant time) {}

    private record Pair(Half earlier, Half later) {}

    private record Place(MailboxId mailbox, EmailId email) {}

    private final AccountId account;
    private final Lookalikes lookalikes;
    private final SequencedMap<TwinKey, Half> uploads = new LinkedHashMap<>();
    private final SequencedMap<TwinKey, Half> deletions = new LinkedHashMap<>();

    /** Originals that were marked in time. They can be expunged much later, and by anybody. */
    private final SequencedMap<Place, UploadMove> marked = new LinkedHashMap<>();

    Reuploads(AccountId account, Lookalikes lookalikes) {
        this.account = account;
        this.lookalikes = lookalikes;
    }

    /** The moves whose originals are deleted already. */
    List<UploadMove> uploaded(PastChange at, MailboxState mailbox, List<NewMessage> messages) {
        List<Half> halves = halves(at, mailbox, messages.stream());
        halves.forEach(it -> remember(uploads, TwinKey.of(it.message), it));
        // A deletion stays a loss if its mail turns up in Junk much later.
        List<Pair> pairs =
                claim(
                        deletions,
                        halves,
                        TwinKey::ofOriginals,
                        it -> it.later.bin.isEmpty() || isTimely(it));
        pairs.forEach(it -> uploads.remove(TwinKey.of(it.later.message)));
        return pairs.stream().map(it -> move(it.earlier, it.later)).toList();
    }

    /**
     * The moves that are found only now, as these messages get \Deleted or are expunged.
     *
     * @param everDeleted these uploads replace nothing any more
     */
    @CanIgnoreReturnValue
    List<UploadMove> marked(
            PastChange at, MailboxState mailbox, List<SelectedRows> rows, EmailSet everDeleted) {
        if (uploads.isEmpty()) {
            return List.of();
        }
        Predicate<Pair> fits =
                it ->
                        !it.earlier.mailbox.equals(mailbox.id())
                                && !it.earlier.message.email().equals(it.later.message.email())
                                && !everDeleted.contains(it.earlier.message.email())
                                && isTimely(it);
        List<UploadMove> moves =
                claim(
                                uploads,
                                halves(at, mailbox, NewMessage.stream(rows)),
                                TwinKey::ofUploads,
                                fits)
                        .stream()
                        .map(it -> move(it.later, it.earlier))
                        .toList();
        moves.forEach(it -> remember(marked, new Place(mailbox.id(), it.original().email()), it));
        return moves;
    }

    /** The moves that end with this expunge. */
    List<UploadMove> expunged(
            PastChange at, MailboxState mailbox, List<SelectedRows> rows, EmailSet everDeleted) {
        marked(at, mailbox, rows, everDeleted);
        List<UploadMove> moves = new ArrayList<>();
        for (Half it : halves(at, mailbox, NewMessage.stream(rows))) {
            UploadMove move = marked.remove(new Place(mailbox.id(), it.message.email()));
            if (move != null && !everDeleted.contains(move.upload())) {
                moves.add(move);
            } else {
                remember(deletions, TwinKey.of(it.message), it);
            }
        }
        return moves;
    }

    /** None unless a mail program has made the change. */
    private static List<Half> halves(
            PastChange at, MailboxState mailbox, Stream<NewMessage> messages) {
        if (!(at.entry().origin() instanceof Origin.Login)) {
            return List.of();
        }
        Device device = Device.of(at.entry());
        Optional<SpecialUse> bin = DiscardedMail.kindOf(at.before(), mailbox);
        return messages.limit(TimelineLimits.REUPLOADS)
                .map(it -> new Half(it, mailbox.id(), bin, device, at.time()))
                .toList();
    }

    private static boolean isTimely(Pair it) {
        return !it.later.time.isAfter(it.earlier.time.plus(PastLimits.LOSS_PAUSE));
    }

    private static UploadMove move(Half original, Half upload) {
        return new UploadMove(original.message, upload.message.email(), original.bin, upload.bin);
    }

    private static <K, V> void remember(SequencedMap<K, V> latest, K key, V value) {
        latest.putLast(key, value);
        if (latest.size() > TimelineLimits.REUPLOADS) {
            latest.pollFirstEntry();
        }
    }

    /**
     * Removes the earlier halves that are the same mail as one of the later ones, and of the same
     * device.
     */
    private List<Pair> claim(
            Map<TwinKey, Half> earlier,
            List<Half> later,
            Function<NewMessage, List<TwinKey>> twins,
            Predicate<Pair> fits) {
        List<Pair> pairs = new ArrayList<>();
        for (Half it : later) {
            for (TwinKey key : twins.apply(it.message)) {
                Half half = earlier.get(key);
                if (half != null
                        && half.device.equals(it.device)
                        && fits.test(new Pair(half, it))) {
                    earlier.remove(key);
                    pairs.add(new Pair(half, it));
                    break;
                }
            }
        }
        if (!pairs.isEmpty()) {
            lookalikes.read(
                    pairs.stream().flatMap(it -> Stream.of(stored(it.earlier), stored(it.later))));
            pairs.removeIf(it -> !lookalikes.areSame(stored(it.earlier), stored(it.later)));
        }
        return pairs;
    }

    private Stored stored(Half half) {
        return new Stored(account, half.message.email());
    }
}
