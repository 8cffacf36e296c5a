package io.culver.node.feature.past.timeline;

import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.EmailId;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.Origin;
import io.culver.node.feature.past.history.EmailSet;
import io.culver.node.feature.past.history.PastChange;
import io.culver.node.feature.past.timeline.Arrivals.Arrival;
import io.culver.node.feature.past.timeline.Arrivals.Look;
import io.culver.node.feature.past.timeline.Lookalikes.Stored;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.roaringbitmap.RoaringBitmap;

/**
 * Finds one user's moves between accounts during the replay of one log. In every protocol, such a
 * move is an upload there, and then a deletion of the same message here by the same device.
 */
final class Crossings {
    /** Messages that went to one mailbox, with their ids here and there. */
    record Move(Burst.Abroad target, MailboxName name, EmailSet originals, EmailSet copies) {}

    private record Marked(MailboxId mailbox, EmailId email) {}

    private final AccountId account;
    private final Optional<AccountId> user;
    private final List<Arrivals> others;
    private final Lookalikes lookalikes;
    private final Arrivals arrivals;

    /**
     * The uploads to other accounts that no deletion has claimed. Filled for the first deletion.
     */
    private final Map<Look, Deque<Arrival>> unclaimed = new HashMap<>();

    /** Marked in time. They can be expunged much later, and by anybody. */
    private final Map<Marked, Arrival> marked = new HashMap<>();

    /** Hashes of the looks of all that the user has deleted. */
    private final RoaringBitmap deletions = new RoaringBitmap();

    /** What may come back with a new id: it was moved away, or a guest may have taken it. */
    private final Map<Look, Deque<EmailId>> away = new HashMap<>();

    private int awayCount;

    /**
     * Begins a replay.
     *
     * @param user absent if they cannot write to any other account
     * @param others their uploads to other accounts, as far as these logs were read
     */
    Crossings(
            AccountId account,
            Optional<AccountId> user,
            List<Arrivals> others,
            Lookalikes lookalikes) {
        this.account = account;
        this.user = user;
        this.others = others;
        this.lookalikes = lookalikes;
        arrivals = new Arrivals(account);
    }

    Arrivals arrivals() {
        return arrivals;
    }

    boolean hasDeletions() {
        return !deletions.isEmpty();
    }

    /** Whether the replay would have found more moves if it had known these uploads. */
    boolean hasMissed(Arrivals later) {
        return !others.contains(later)
                && later.all().stream().anyMatch(it -> deletions.contains(it.look.hashCode()));
    }

    /** Frees what only the replay needs. */
    void end() {
        unclaimed.clear();
        marked.clear();
        away.clear();
    }

    private boolean isByUser(PastChange at) {
        return user.isPresent()
                && at.entry().origin() instanceof Origin.Login
                && Device.of(at.entry()).guest().orElse(account).equals(user.get());
    }

    /** Returns the former ids of those messages that have been in this account before. */
    EmailSet uploaded(PastChange at, MailboxState mailbox, List<NewMessage> messages) {
        if (isByUser(at)) {
            arrivals.add(at, mailbox, messages);
        }
        EmailSet back = new EmailSet();
        if (away.isEmpty()) {
            return back;
        }
        compare(messages.stream(), it -> alike(away, it).map(this::here));
        for (NewMessage message : messages) {
            Optional<EmailId> former =
                    alike(away, message)
                            .filter(it -> lookalikes.areSame(here(it), here(message.email())))
                            .findFirst();
            if (former.isPresent()) {
                remove(away, message, former.get());
                back.add(former.get());
            }
        }
        return back;
    }

    void marked(PastChange at, MailboxState mailbox, List<SelectedRows> rows) {
        if (!isByUser(at) || rows.isEmpty()) {
            return;
        }
        if (!hasDeletions()) {
            others.stream()
                    .flatMap(it -> it.all().stream())
                    .forEach(it -> put(unclaimed, it.look, it));
        }
        NewMessage.stream(rows).forEach(it -> deletions.add(Look.of(it).hashCode()));
        if (!unclaimed.isEmpty()) {
            compare(NewMessage.stream(rows), it -> candidates(at, it).map(Crossings::there));
            NewMessage.stream(rows)
                    .forEach(it -> claim(at, new Marked(mailbox.id(), it.email()), it));
        }
    }

    private Stream<Arrival> candidates(PastChange at, NewMessage message) {
        return alike(unclaimed, message)
                .filter(it -> it.precedes(Device.of(at.entry()).origin(), at.time()));
    }

    private void claim(PastChange at, Marked place, NewMessage message) {
        Optional<Arrival> copy =
                candidates(at, message)
                        .filter(it -> lookalikes.areSame(there(it), here(message.email())))
                        .findFirst();
        if (copy.isPresent() && marked.putIfAbsent(place, copy.get()) == null) {
            remove(unclaimed, message, copy.get());
        }
    }

    /** The messages stay in this account, so a later deletion can claim their copies. */
    void unmarked(MailboxState mailbox, EmailSet emails) {
        if (marked.isEmpty()) {
            return;
        }
        emails.forEach(it -> {
            Arrival copy = marked.remove(new Marked(mailbox.id(), it));
            if (copy != null) {
                put(unclaimed, copy.look, copy);
            }
        });
    }

    /** Those of the expunged messages that were moved to other accounts. */
    Collection<Move> expunged(PastChange at, MailboxState mailbox, List<SelectedRows> rows) {
        marked(at, mailbox, rows);
        boolean isByGuest = at.entry().actor() instanceof Actor.Guest;
        if (marked.isEmpty() && !isByGuest) {
            return List.of();
        }
        Map<Burst.Abroad, Move> moves = new LinkedHashMap<>();
        NewMessage.stream(rows)
                .forEach(it -> {
                    Arrival copy = marked.remove(new Marked(mailbox.id(), it.email()));
                    if (copy != null) {
                        add(moves, it.email(), copy);
                    }
                    if ((copy != null || isByGuest) && awayCount < TimelineLimits.ARRIVALS) {
                        awayCount++;
                        put(away, Look.of(it), it.email());
                    }
                });
        return moves.values();
    }

    private static void add(Map<Burst.Abroad, Move> moves, EmailId original, Arrival copy) {
        Move move =
                moves.computeIfAbsent(
                        copy.upload.target(),
                        it -> new Move(it, copy.upload.name(), new EmailSet(), new EmailSet()));
        move.originals.add(original);
        move.copies.add(copy.email);
    }

    /** Reads the envelopes of the messages that have candidates, and of these. */
    private void compare(
            Stream<NewMessage> messages, Function<NewMessage, Stream<Stored>> candidates) {
        Stream<NewMessage> doubtful =
                messages.filter(it -> candidates.apply(it).findAny().isPresent());
        lookalikes.read(
                doubtful.flatMap(
                        it -> Stream.concat(Stream.of(here(it.email())), candidates.apply(it))));
    }

    private Stored here(EmailId email) {
        return new Stored(account, email);
    }

    private static Stored there(Arrival it) {
        return new Stored(it.upload.target().account(), it.email);
    }

    private static <T> void put(Map<Look, Deque<T>> index, Look look, T value) {
        index.computeIfAbsent(look, _ -> new ArrayDeque<>(1)).add(value);
    }

    private static <T> Stream<T> alike(Map<Look, Deque<T>> index, NewMessage message) {
        Deque<T> found = index.get(Look.of(message));
        return found == null ? Stream.empty() : found.stream().limit(TimelineLimits.LOOKALIKES);
    }

    private static <T> void remove(Map<Look, Deque<T>> index, NewMessage message, T value) {
        Objects.requireNonNull(index.get(Look.of(message))).remove(value);
    }
}
