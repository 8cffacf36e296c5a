package io.culver.mailbox.owner;

import io.culver.mailbox.codec.ArchiveCodec;
import io.culver.mailbox.codec.EntryCodec;
import io.culver.mailbox.codec.RetainedPast;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.limits.CheckpointLimits;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.LogEntry;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.EntryHash;
import io.culver.model.Lives;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Verifies the stored state of an account: log, checkpoint, archives and older checkpoints, but not
 * the contents of messages. It recomputes the state from the earliest possible point and compares
 * it with every checkpoint. Changes nothing, and continues after a difference where possible.
 */
final class AccountVerifier {
    private final AccountId account;
    private final OwnerEnvironment environment;
    private final Optional<AccountState> inMemory;
    private final Head head;
    private final List<String> differences = new ArrayList<>();

    private Optional<CheckpointReader.Read> installed = Optional.empty();

    /** Older checkpoints that are not compared yet, oldest first. */
    private final Deque<RetainedPast.BaseCheckpoint> bases = new ArrayDeque<>();

    /** The state after {@link #last}; absent while it cannot be computed. */
    private Optional<AccountState> state = Optional.empty();

    private ModSeq last;

    /** Hash of the entry {@link #last}; absent while it is unknown. */
    private Optional<EntryHash> hash = Optional.empty();

    private long entries;
    private boolean hasNewer;

    /**
     * Verifies the account as of this head.
     *
     * @param inMemory state in this node's memory, not newer than the head
     */
    AccountVerifier(
            AccountId account,
            OwnerEnvironment environment,
            Head head,
            Optional<AccountState> inMemory) {
        this.account = account;
        this.environment = environment;
        this.head = head;
        this.inMemory = inMemory;
        this.last = head.floor();
    }

    Verification verify() {
        installed = head.checkpoint().flatMap(it -> read("checkpoint", it));
        installed.ifPresent(it -> bases.addAll(it.stored().retained().bases()));
        state = beginning();
        compareWithStored();
        installed.ifPresent(it -> it.stored().retained().archives().forEach(this::readArchive));
        reportIf(
                head.floor().next().isAfter(after(last)),
                "archives: end at " + last.value() + ", but the log begins after " + head.floor());
        while (head.seq().isAfter(last)) {
            if (!readPage()) {
                break;
            }
        }
        if (last.equals(head.seq()) && hash.isPresent() && !hash.equals(head.hash())) {
            boolean isEmpty = head.hash().isEmpty() && last.equals(ModSeq.ZERO);
            reportIf(!isEmpty, "head: does not name the last entry of the log");
        }
        Optional<AccountState> whole = state.filter(it -> it.seq().equals(head.seq()));
        reportIf(whole.isEmpty(), "state: cannot be computed up to the end of the log");
        return new Verification(whole, entries, List.copyOf(differences), hasNewer);
    }

    private Lives lives() {
        return installed.map(it -> it.state().lives()).orElse(Lives.FIRST);
    }

    private ModSeq after(ModSeq seq) {
        return lives().after(seq);
    }

    private void reportIf(boolean isDifferent, String difference) {
        if (isDifferent && differences.size() < CheckpointLimits.REPORTED_DIFFERENCES) {
            differences.add(difference);
        }
    }

    private Optional<CheckpointReader.Read> read(String where, Checkpoint checkpoint) {
        try {
            return Optional.of(new CheckpointReader(account, environment).read(checkpoint));
        } catch (MailException failure) {
            reportIf(requireCorruption(failure), where + ": " + failure.getMessage());
            return Optional.empty();
        }
    }

    private boolean requireCorruption(MailException failure) {
        failure.rethrowUnless(MailError.CORRUPTION);
        hasNewer |= failure.has(Cause.NEWER_FORMAT);
        return true;
    }

    /** The earliest state from which all entries are available. */
    private Optional<AccountState> beginning() {
        ModSeq first = firstKept();
        last = new ModSeq(first.value() - 1);
        if (last.equals(ModSeq.ZERO)) {
            hash = Optional.of(EntryHash.beginning(account));
            return Optional.of(AccountState.EMPTY);
        }
        if (last.value() < head.floor().value() && !bases.isEmpty()) {
            Optional<CheckpointReader.Read> oldest = readBase(bases.getFirst());
            hash =
                    oldest.filter(it -> it.state().seq().equals(last))
                            .flatMap(CheckpointReader.Read::hash);
            return oldest.map(CheckpointReader.Read::state);
        }
        Optional<AccountState> previous =
                installed
                        .flatMap(it -> it.stored().previous())
                        .filter(it -> !head.floor().isAfter(it.seq()))
                        .flatMap(this::superseded);
        return previous.or(() -> installed.map(CheckpointReader.Read::state));
    }

    /** The sequence number of the first entry in an archive or in the log. */
    private ModSeq firstKept() {
        return installed
                .flatMap(it -> it.stored().retained().archives().stream().findFirst())
                .map(RetainedPast.Archive::first)
                .orElseGet(() -> head.floor().next());
    }

    private Optional<CheckpointReader.Read> readBase(RetainedPast.BaseCheckpoint base) {
        return read(nameOf(base), new Checkpoint(base.seq(), base.root()));
    }

    private static String nameOf(RetainedPast.BaseCheckpoint base) {
        return "checkpoint of the past at " + base.seq().value();
    }

    private void readArchive(RetainedPast.Archive archive) {
        String name = "archive from " + archive.first().value() + ": ";
        try {
            Octets octets = environment.snapshots().get(account, archive.id());
            List<Octets> archived = ArchiveCodec.decode(octets, archive.id());
            reportIf(
                    archived.size() != archive.count(),
                    name + archived.size() + " entries instead of " + archive.count());
            ModSeq seq = archive.first();
            for (Octets it : archived) {
                verifyEntry(seq, it);
                seq = seq.next();
            }
        } catch (MailException failure) {
            reportIf(requireCorruption(failure), name + failure.getMessage());
            last = archive.last();
            hash = Optional.empty();
            state = stateIfNotBeforeLast();
            compareWithStored();
        }
    }

    /** The state of a replaced checkpoint, whose objects may have been deleted. */
    private Optional<AccountState> superseded(Checkpoint checkpoint) {
        try {
            return Optional.of(new CheckpointReader(account, environment).read(checkpoint).state());
        } catch (MailException failure) {
            var _ = requireCorruption(failure);
            return Optional.empty();
        }
    }

    private boolean readPage() {
        List<LogEntry> page;
        try {
            page =
                    environment
                            .log()
                            .entries(
                                    account,
                                    lives().skip(head.floor()) && head.floor().isAfter(last)
                                            ? head.floor()
                                            : last,
                                    CheckpointLimits.LOG_PAGE_ENTRIES);
        } catch (MailException failure) {
            reportIf(
                    requireCorruption(failure),
                    "log after " + last.value() + ": " + failure.getMessage());
            return false;
        }
        reportIf(
                page.isEmpty(),
                "log: ends at " + last.value() + ", before its head " + head.seq().value());
        for (LogEntry it : page) {
            if (!it.seq().isAfter(head.seq())) {
                verifyEntry(it.seq(), it.entry());
            }
        }
        return !page.isEmpty();
    }

    /** The number of older entries would reveal a legal hold. */
    private boolean isCounted(ModSeq seq) {
        return seq.isAfter(head.floor())
                || installed.filter(it -> seq.isAfter(it.stored().retained().hidden())).isPresent();
    }

    private void verifyEntry(ModSeq seq, Octets stored) {
        String name = "entry " + seq.value() + ": ";
        entries += isCounted(seq) ? 1 : 0;
        reportIf(!seq.equals(after(last)), name + "does not have the number after " + last.value());
        last = seq;
        try {
            EntryCodec.Linked linked = EntryCodec.decode(stored);
            boolean follows = hash.map(linked.predecessor()::equals).orElse(true);
            reportIf(!follows, name + "does not have the hash of the entry before it");
            state = follows ? state.flatMap(it -> after(it, seq, linked)) : stateIfNotBeforeLast();
        } catch (MailException failure) {
            reportIf(requireCorruption(failure), name + failure.getMessage());
            state = stateIfNotBeforeLast();
        }
        hash = Optional.of(EntryHash.of(stored));
        compareWithStored();
    }

    /**
     * The state if it already contains the entry {@link #last}, which could not be applied; else
     * absent.
     */
    private Optional<AccountState> stateIfNotBeforeLast() {
        return state.filter(it -> !last.isAfter(it.seq()));
    }

    private Optional<AccountState> after(
            AccountState before, ModSeq seq, EntryCodec.Linked linked) {
        if (!seq.isAfter(before.seq())) {
            return Optional.of(before);
        }
        try {
            return Optional.of(before.apply(linked.entry(), seq));
        } catch (IllegalStateException | IllegalArgumentException unfit) {
            reportIf(true, "entry " + seq + ": cannot be applied to the state before it");
            return Optional.empty();
        }
    }

    /**
     * Compares the computed state with the checkpoints and the state in memory that have the same
     * sequence number. Without a computed state, continues from such a checkpoint, if there is one.
     */
    private void compareWithStored() {
        while (!bases.isEmpty() && !bases.getFirst().seq().isAfter(last)) {
            RetainedPast.BaseCheckpoint base = bases.removeFirst();
            Optional<CheckpointReader.Read> read = readBase(base);
            read.filter(_ -> base.seq().equals(last))
                    .ifPresent(it -> compareCheckpoint(nameOf(base), it));
        }
        installed
                .filter(it -> it.state().seq().equals(last))
                .ifPresent(it -> compareCheckpoint("checkpoint", it));
        inMemory.filter(it -> it.seq().equals(last)).ifPresent(it -> compare("memory", it));
    }

    private void compareCheckpoint(String where, CheckpointReader.Read read) {
        reportIf(
                hash.isPresent() && !hash.equals(read.hash()),
                where + ": does not name entry " + last.value() + " of the log");
        compare(where, read.state());
        state = Optional.of(state.orElse(read.state()));
    }

    private void compare(String where, AccountState other) {
        state.filter(it -> it.seq().equals(other.seq()))
                .ifPresent(it ->
                        StateComparison.differences(it, other)
                                .forEach(each -> reportIf(true, where + ": " + each)));
    }
}
