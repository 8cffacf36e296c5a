package io.culver.mailbox.owner;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.EntryHash;
import io.culver.model.EntryId;
import io.culver.model.Lives;
import io.culver.model.ModSeq;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/**
 * The states of one account that clients can name. It keeps the last ones that it has returned,
 * which share most segments. Thread-safe.
 */
public final class NamedStates {
    /** Enough for a few devices that are each a step behind. */
    private static final int KEPT = 8;

    private final AccountId account;
    private final OwnerEnvironment environment;
    private final DamagedAccounts damaged;
    private final Timeline timeline;
    private final CoalescedRead<Head> heads;

    /** The one that was used last comes last. */
    private final SequencedMap<ModSeq, Bookmark> kept = new LinkedHashMap<>();

    private Lives lives = Lives.FIRST;

    /** A state with the hash of its last entry. */
    public record Named(AccountState state, EntryHash hash) {}

    NamedStates(
            AccountId account,
            OwnerEnvironment environment,
            DamagedAccounts damaged,
            Timeline timeline,
            CoalescedRead<Head> heads) {
        this.account = account;
        this.environment = environment;
        this.damaged = damaged;
        this.timeline = timeline;
        this.heads = heads;
    }

    /** The last acknowledged entry. Costs one read, and loads nothing. */
    public EntryId last() {
        Head head = damaged.watch(account, heads::read);
        return new EntryId(head.seq(), head.predecessor(account));
    }

    /** The latest state that this node knows, which includes this entry. */
    public Named atLeast(ModSeq seq) {
        LoadedAccount now =
                damaged.watch(
                        account,
                        () -> {
                            LoadedAccount known = timeline.loaded();
                            return seq.isAfter(known.seq())
                                    ? timeline.catchUp(heads.read())
                                    : known;
                        });
        return keep(now);
    }

    /** Keeps the state that a client has just got with its change. Reads nothing. */
    public void keepPresent() {
        timeline.known().ifPresent(this::keep);
    }

    private Named keep(LoadedAccount now) {
        var named = new Named(now.state(), now.head().predecessor(account));
        synchronized (this) {
            if (!lives.equals(now.state().lives())) {
                lives = now.state().lives();
                kept.clear();
            }
            keep(new Bookmark(named.state, named.hash, false));
        }
        return named;
    }

    /** The state after this entry, if it is in memory. */
    public synchronized Optional<Named> kept(ModSeq seq) {
        return Optional.ofNullable(kept.get(seq)).flatMap(this::use);
    }

    /** The latest such state in memory, up to this entry. */
    public Optional<Named> latestKept(ModSeq upTo, Predicate<Named> wanted) {
        List<Bookmark> all;
        synchronized (this) {
            all = List.copyOf(kept.values());
        }
        return all.stream()
                .filter(it -> !it.seq().isAfter(upTo))
                .sorted(Comparator.comparing(Bookmark::seq).reversed())
                .filter(it -> named(it).filter(wanted).isPresent())
                .findFirst()
                .flatMap(this::use);
    }

    /**
     * Reads the first such state that is retained, from this entry on.
     *
     * @param matters later states are tested only after these changes
     */
    public Optional<Named> replayUntil(
            ModSeq from, Predicate<Change> matters, Predicate<AccountState> wanted) {
        var isDue = new AtomicBoolean(true);
        PastVisitor search =
                (before, _, entry) ->
                        !(isDue.getAndSet(matters.test(entry.change())) && wanted.test(before));
        Bookmark found = follow(from, search);
        return found.start()
                .filter(it -> it.hash().isPresent() && wanted.test(it.state()))
                .flatMap(_ -> use(found));
    }

    private Bookmark follow(ModSeq from, PastVisitor visitor) {
        Head head = damaged.watch(account, heads::read);
        var past = new PastReader(account, environment, head);
        return damaged.watch(account, head, () -> past.follow(from, nearest(from), visitor));
    }

    /** Reads the state after an entry before the last one. Absent if it is not retained. */
    public Optional<Named> replay(ModSeq seq) {
        Bookmark found = follow(seq, (_, _, _) -> false);
        return found.seq().equals(seq) ? use(found) : Optional.empty();
    }

    /** False only if the entries between these two include no such change. Loads no account. */
    public boolean mayHave(ModSeq since, ModSeq upTo, Predicate<Change> wanted) {
        // The head shows a commit a moment before its node has it in memory.
        if (timeline.known().filter(it -> upTo.isAfter(it.seq())).isPresent()) {
            var _ = atLeast(upTo);
        }
        return timeline.known()
                .filter(it -> !upTo.isAfter(it.seq()) && it.history().reachesBackTo(since))
                .map(it ->
                        it.history().changesAfter(since).stream()
                                .anyMatch(each -> wanted.test(each.change())))
                .orElse(true);
    }

    private synchronized Optional<Bookmark> nearest(ModSeq seq) {
        return kept.values().stream()
                .filter(it -> !it.seq().isAfter(seq))
                .max(Comparator.comparing(Bookmark::seq));
    }

    private Optional<Named> use(Bookmark bookmark) {
        keep(bookmark);
        return named(bookmark);
    }

    private static Optional<Named> named(Bookmark bookmark) {
        return bookmark.start().map(it -> new Named(it.state(), it.hash().orElseThrow()));
    }

    private synchronized void keep(Bookmark bookmark) {
        kept.putLast(bookmark.seq(), bookmark);
        if (kept.size() > KEPT) {
            kept.pollFirstEntry();
        }
    }
}
