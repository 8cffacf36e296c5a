package io.culver.mailbox.owner;

import io.culver.mailbox.codec.ArchiveCodec;
import io.culver.mailbox.codec.EntryCodec;
import io.culver.mailbox.codec.RetainedPast;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.domain.Outline;
import io.culver.mailbox.domain.SkimmedChanges;
import io.culver.mailbox.limits.CheckpointLimits;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.LogEntry;
import io.culver.model.AccountId;
import io.culver.model.EntryHash;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Replays the past of an account: from a retained checkpoint, over the archives, to the end of the
 * log. Checks every entry against the hash chain.
 */
final class PastReader {
    private final AccountId account;
    private final OwnerEnvironment environment;
    private final Head head;
    private final CheckpointReader checkpoints;

    /**
     * Reads the past up to this head.
     *
     * @param head where the past ends
     */
    PastReader(AccountId account, OwnerEnvironment environment, Head head) {
        this.account = account;
        this.environment = environment;
        this.head = head;
        this.checkpoints = new CheckpointReader(account, environment);
    }

    /** The hash of an entry that is not after the head. Absent if it is not retained. */
    Optional<EntryHash> hashOf(ModSeq seq) {
        return entry(seq).map(EntryHash::of);
    }

    /** A single entry. Absent if it is not retained. */
    Optional<Octets> entry(ModSeq seq) {
        if (!seq.isAfter(head.floor())) {
            return archived(seq);
        }
        return environment.log().entries(account, new ModSeq(seq.value() - 1), 1).stream()
                .filter(it -> it.seq().equals(seq))
                .map(LogEntry::entry)
                .findFirst();
    }

    private Optional<Octets> archived(ModSeq trimmed) {
        return installed().retained().archives().stream()
                .filter(it -> !it.first().isAfter(trimmed) && !trimmed.isAfter(it.last()))
                .findFirst()
                .map(it -> entries(it).get((int) (trimmed.value() - it.first().value())));
    }

    InstalledCheckpoint installed() {
        return head.checkpoint()
                .map(checkpoints::readInstalled)
                .orElse(InstalledCheckpoint.NOTHING);
    }

    /** The entries of an archive, oldest first. */
    List<Octets> entries(RetainedPast.Archive archive) {
        List<Octets> entries =
                ArchiveCodec.decode(
                        environment.snapshots().get(account, archive.id()), archive.id());
        if (entries.size() != archive.count()) {
            throw LogReader.broken(
                    "The number of entries in an archive differs from that in the checkpoint");
        }
        return entries;
    }

    /**
     * Passes every entry after {@code since}, and maybe earlier ones, to the visitor until the
     * visitor stops; all retained entries if {@code since} is absent. Fails with {@code CANNOT} if
     * the past does not reach back that far, or contents from then have been swept: the retention
     * may have been shorter before.
     *
     * @return the state before the entry at which the visitor stopped, or the state at the head if
     *     it did not stop
     */
    AccountState replay(Optional<Instant> since, PastVisitor visitor) {
        InstalledCheckpoint now = installed();
        Optional<Checkpoint> base = since.isPresent() ? base(now, since.get()) : oldest(now);
        return finish(now, new Replay(read(base), now.retained().swept(), since, visitor));
    }

    /** As {@link #replay}, but without what only a legal hold keeps. */
    AccountState replayShown(Optional<Instant> since, PastVisitor visitor) {
        return replayAfter(Instant.MIN, since, visitor);
    }

    /**
     * As {@link #replayShown}, but also hides the entries up to {@code begin} as if they were
     * swept, and reads no more of them than it must.
     */
    AccountState replayAfter(Instant begin, Optional<Instant> since, PastVisitor visitor) {
        InstalledCheckpoint now = installed();
        ModSeq hidden = now.retained().hidden();
        ModSeq skipped = hidden.max(newest(now, begin).map(Checkpoint::seq).orElse(hidden));
        Optional<Checkpoint> base = since.isPresent() ? base(now, since.get()) : base(now, skipped);
        return finish(now, new Replay(read(base), hidden, since, new ShownEntries(begin, visitor)));
    }

    private CheckpointReader.Read read(Optional<Checkpoint> base) {
        return base.map(checkpoints::read).orElse(CheckpointReader.Read.NOTHING);
    }

    private AccountState finish(InstalledCheckpoint now, Replay replay) {
        Replay done = run(now, replay);
        return done.skimmed.settle(done.state);
    }

    /** See {@link AccountOwners#follow}. */
    Bookmark follow(ModSeq known, Optional<Bookmark> near, PastVisitor visitor) {
        if (!head.seq().isAfter(known)) {
            return near.filter(it -> it.seq().equals(head.seq()))
                    .orElseGet(() -> new Bookmark(head.seq()));
        }
        Optional<Bookmark> usable = near.filter(it -> !it.seq().isAfter(known));
        Optional<CheckpointReader.Read> kept = usable.flatMap(Bookmark::start);
        ModSeq checkpointed = head.checkpoint().map(Checkpoint::seq).orElse(ModSeq.ZERO);
        // What follows the checkpoint is neither archived nor swept.
        boolean isRecent = kept.filter(it -> !checkpointed.isAfter(it.state().seq())).isPresent();
        InstalledCheckpoint now = isRecent ? InstalledCheckpoint.NOTHING : installed();
        ModSeq hidden = now.retained().hidden();
        Optional<CheckpointReader.Read> start =
                kept.filter(it -> !first(now).isAfter(it.state().seq().next()))
                        .filter(it -> !hidden.isAfter(it.state().seq()));
        boolean isOutline = start.isPresent() && usable.orElseThrow().isOutline();
        CheckpointReader.Read from = start.orElseGet(() -> read(base(now, known.max(hidden))));
        PastVisitor unknown =
                (before, seq, entry) -> !seq.isAfter(known) || visitor.visit(before, seq, entry);
        var replay = new Replay(from, hidden, Optional.empty(), unknown);
        replay.isOutline = isOutline;
        ModSeq reached;
        try {
            reached = run(now, replay).state.seq();
        } catch (MailException failure) {
            // The bookmark may be of a life that was given up: then no entry has its hash.
            if (failure.error() != MailError.CORRUPTION
                    || start.isEmpty()
                    || !replay.state.seq().equals(from.state().seq())) {
                throw failure;
            }
            return follow(known, Optional.empty(), visitor);
        }
        return replay.needsMessages
                ? follow(reached.isAfter(known) ? reached : known, Optional.empty(), visitor)
                : new Bookmark(replay.state, replay.hash, isOutline);
    }

    /** The newest checkpoint that is not after this entry, or else the {@link #oldest}. */
    private Optional<Checkpoint> base(InstalledCheckpoint now, ModSeq known) {
        return Stream.concat(
                        now.checkpoint().stream(),
                        now.retained().bases().reversed().stream()
                                .map(it -> new Checkpoint(it.seq(), it.root())))
                .filter(it -> !it.seq().isAfter(known))
                .findFirst()
                .or(() -> oldest(now));
    }

    private Replay run(InstalledCheckpoint now, Replay replay) {
        applyArchives(now, replay);
        while (head.seq().isAfter(replay.state.seq()) && !replay.isOver) {
            applyPage(replay);
        }
        boolean isAtEnd = replay.state.seq().equals(head.seq());
        if (isAtEnd && !head.predecessor(account).equals(replay.hash)) {
            throw LogReader.broken("The archives and the log do not lead to the head");
        }
        return replay;
    }

    private void applyArchives(InstalledCheckpoint checkpoint, Replay replay) {
        for (RetainedPast.Archive it : checkpoint.retained().archives()) {
            if (it.last().isAfter(replay.state.seq())
                    && head.seq().isAfter(replay.state.seq())
                    && !replay.isOver) {
                replay.apply(it, entries(it));
            }
        }
    }

    /** A long replay can be overtaken by a checkpoint, which moves the entries to its archives. */
    private void applyPage(Replay replay) {
        ModSeq reached = replay.state.seq();
        List<LogEntry> page;
        try {
            page =
                    environment
                            .log()
                            .entries(
                                    account,
                                    reached.max(head.floor()),
                                    CheckpointLimits.LOG_PAGE_ENTRIES);
        } catch (MailException failure) {
            if (failure.error() == MailError.CORRUPTION) {
                environment
                        .log()
                        .head(account)
                        .flatMap(Head::checkpoint)
                        .ifPresent(it -> applyArchives(checkpoints.readInstalled(it), replay));
            }
            if (replay.state.seq().equals(reached) && !replay.isOver) {
                throw failure;
            }
            return;
        }
        replay.apply(page);
    }

    /**
     * The newest checkpoint that is not after this time; absent if the replay must begin with the
     * account's first entry.
     */
    private Optional<Checkpoint> base(InstalledCheckpoint now, Instant since) {
        Optional<Checkpoint> base = newest(now, since);
        if (base.isEmpty() && first(now).value() > 1) {
            throw tooLongAgo();
        }
        return base;
    }

    private static Optional<Checkpoint> newest(InstalledCheckpoint now, Instant since) {
        Optional<Checkpoint> current =
                now.checkpoint()
                        .filter(it -> now.time().filter(time -> !time.isAfter(since)).isPresent());
        if (current.isPresent()) {
            return current;
        }
        for (RetainedPast.BaseCheckpoint it : now.retained().bases().reversed()) {
            if (!it.time().isAfter(since)) {
                return Optional.of(new Checkpoint(it.seq(), it.root()));
            }
        }

        return Optional.empty();
    }

    /** The oldest retained checkpoint; absent if all entries since the first one are retained. */
    private Optional<Checkpoint> oldest(InstalledCheckpoint now) {
        return first(now).value() == 1
                ? Optional.empty()
                : now.retained().bases().stream()
                        .findFirst()
                        .map(it -> new Checkpoint(it.seq(), it.root()))
                        .or(now::checkpoint);
    }

    /** The sequence number of the first entry in an archive or in the log. */
    private ModSeq first(InstalledCheckpoint now) {
        return now.retained().archives().isEmpty()
                ? head.floor().next()
                : now.retained().archives().getFirst().first();
    }

    static MailException tooLongAgo() {
        return new MailException(MailError.CANNOT, "The account's past is not retained that long");
    }

    /** A replay in progress. */
    private final class Replay {
        private final ModSeq swept;
        private final Optional<Instant> since;
        private final PastVisitor visitor;
        private final PastOrigins origins = new PastOrigins(PastReader.this::entry);
        private final SkimmedChanges skimmed = new SkimmedChanges();
        private AccountState state;
        private EntryHash hash;
        private boolean isOver;

        /** Whether the state lacks the messages, and whether that has ended the replay. */
        private boolean isOutline;

        private boolean needsMessages;

        Replay(
                CheckpointReader.Read from,
                ModSeq swept,
                Optional<Instant> since,
                PastVisitor visitor) {
            this.swept = swept;
            this.since = since;
            this.visitor = visitor;
            this.state = from.state();
            this.hash = from.hash().orElseGet(() -> EntryHash.beginning(account));
        }

        void apply(RetainedPast.Archive archive, List<Octets> entries) {
            long known = Math.max(0, state.seq().value() - archive.first().value() + 1);
            for (long i = known;
                    i < archive.count() && head.seq().isAfter(state.seq()) && !isOver;
                    i++) {
                step(new ModSeq(archive.first().value() + i), entries.get((int) i));
            }
        }

        void apply(List<LogEntry> page) {
            if (page.isEmpty()) {
                throw LogReader.broken("The log ends before its head");
            }
            for (LogEntry it : page) {
                if (!isOver && !it.seq().isAfter(head.seq())) {
                    step(it.seq(), it.entry());
                }
            }
        }

        private void step(ModSeq seq, Octets stored) {
            EntryCodec.Linked linked = EntryCodec.decode(stored);
            if (!linked.predecessor().equals(hash)
                    || !state.isFollowedBy(linked.entry().change(), seq)) {
                throw LogReader.broken("An archived entry does not follow the one before it");
            }
            boolean isSwept = !seq.isAfter(swept);
            if (isSwept && since.filter(linked.entry().time()::isAfter).isPresent()) {
                throw tooLongAgo();
            }
            Entry entry = origins.next(seq, linked);
            needsMessages = isOutline && !Outline.canApply(entry.change());
            if (visitor.skims()) {
                state = skimmed.before(state, entry.change());
            }
            if (!needsMessages && (isSwept || visitor.visit(state, seq, entry))) {
                state =
                        visitor.skims()
                                ? skimmed.apply(state, entry, seq)
                                : state.apply(entry, seq);
                hash = EntryHash.of(stored);
            } else {
                isOver = true;
            }
        }
    }
}
