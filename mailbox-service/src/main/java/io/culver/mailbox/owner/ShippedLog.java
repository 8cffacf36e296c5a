package io.culver.mailbox.owner;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mailbox.codec.EntryCodec;
import io.culver.mailbox.codec.RetainedPast;
import io.culver.mailbox.codec.Superseded;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.store.AppendOutcome;
import io.culver.mailbox.store.Commit;
import io.culver.mailbox.store.CommitId;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.LogEntry;
import io.culver.mailbox.store.memory.MemorySnapshotStore;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.EntryHash;
import io.culver.model.EntryId;
import io.culver.model.Lives;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.OpId;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads the entries and the past states of an account for another site, also if it is deleted.
 * Keeps nothing in memory.
 */
public final class ShippedLog {
    private static final int PAGE_ENTRIES = 256;

    private final AccountId account;
    private final OwnerEnvironment environment;

    ShippedLog(AccountId account, OwnerEnvironment environment) {
        this.account = account;
        this.environment = environment;
    }

    /** How this log relates to the end of another one. */
    public enum Relation {
        CONTINUES,
        /** It does not have that entry. */
        FORKED,
        /** It may have deleted contents of the entries that follow. */
        SWEPT
    }

    /** Some entries as they are stored, and the head from which they were read. */
    public record Page(Head head, Relation relation, List<Octets> entries) {}

    /** The entries after this one. Replays nothing. */
    public Page after(Head head, EntryId known) {
        return DamagedAccounts.readStable(head, this::head, it -> read(it, known));
    }

    private Page read(Head head, EntryId known) {
        ModSeq seq = known.seq();
        if (!head.seq().isAfter(seq)) {
            boolean isSame =
                    head.seq().equals(seq) && head.predecessor(account).equals(known.hash());
            return new Page(head, isSame ? Relation.CONTINUES : Relation.FORKED, List.of());
        }
        List<Octets> entries = entriesAfter(head, seq);
        if (entries.isEmpty()) {
            return new Page(head, Relation.SWEPT, List.of());
        }
        return EntryCodec.decode(entries.getFirst()).predecessor().equals(known.hash())
                ? new Page(head, Relation.CONTINUES, entries)
                : new Page(head, Relation.FORKED, List.of());
    }

    /** Some entries after one that is not the last. None if they are swept. */
    List<Octets> entriesAfter(ModSeq seq) {
        return DamagedAccounts.readStable(head(), this::head, it -> entriesAfter(it, seq));
    }

    private List<Octets> entriesAfter(Head head, ModSeq seq) {
        var past = new PastReader(account, environment, head);
        RetainedPast retained =
                (head.checkpoint().filter(it -> it.seq().isAfter(seq)).isPresent()
                                ? past.installed()
                                : InstalledCheckpoint.NOTHING)
                        .retained();
        if (retained.swept().isAfter(seq)) {
            return List.of();
        }
        return retained.archives().stream()
                .filter(it -> it.last().isAfter(seq))
                .findFirst()
                .map(it ->
                        past.entries(it).stream()
                                .skip(Math.max(0, seq.value() + 1 - it.first().value()))
                                .toList())
                .orElseGet(() -> logged(head, seq));
    }

    private List<Octets> logged(Head head, ModSeq known) {
        ModSeq since = head.floor().isAfter(known) ? head.floor() : known;
        List<LogEntry> page =
                environment
                        .log()
                        .entries(
                                account,
                                since,
                                (int) Math.min(PAGE_ENTRIES, head.seq().value() - since.value()));
        if (page.isEmpty()) {
            throw LogReader.broken("The log ends before its head");
        }
        return page.stream().map(LogEntry::entry).toList();
    }

    private Head head() {
        return environment.log().head(account).orElseThrow(MailException::noSuchAccount);
    }

    private <T> T past(Function<PastReader, T> read) {
        return DamagedAccounts.readStable(
                head(), this::head, it -> read.apply(new PastReader(account, environment, it)));
    }

    /** The earliest state whose contents and last entry are retained. */
    public AccountState oldest() {
        return past(it ->
                it.replay(Optional.empty(), (before, _, _) -> it.entry(before.seq()).isEmpty()));
    }

    /**
     * Passes all retained entries to the visitor, maybe more than once. Returns the state at which
     * it stops.
     */
    @CanIgnoreReturnValue
    public AccountState replay(PastVisitor visitor) {
        return past(it -> it.replay(Optional.empty(), visitor));
    }

    /** The present state, for which the older past need not be readable. */
    public AccountState latest() {
        return past(it -> it.replay(Optional.of(Instant.MAX), (_, _, _) -> true));
    }

    /** The ids under which the account may have contents, ascending. Needs no sound log. */
    public List<Lives.Emails> reservedEmails() {
        return new ReservedEmails(account, environment).ranges(head());
    }

    /** The ids of contents that a restore has left, and that no entry names. Some may be unused. */
    public List<Lives.Emails> skippedEmails() {
        return new ReservedEmails(account, environment).skipped(head());
    }

    /** Absent unless this entry is retained. */
    public Optional<EntryId> entry(ModSeq seq) {
        return past(it -> it.hashOf(seq)).map(hash -> new EntryId(seq, hash));
    }

    /** As {@link AccountOwner#at}. */
    public AccountState at(Instant time) {
        Instant now = environment.clock().instant();
        new KeptPast(environment.retention(account).begin(), now).require(time);
        return past(it ->
                it.replayShown(Optional.of(time), (_, _, entry) -> !entry.time().isAfter(time)));
    }

    /** Encodes a retained state of this account. */
    public AccountSnapshot snapshot(AccountState state) {
        Octets entry = past(it -> it.entry(state.seq())).orElseThrow(PastReader::tooLongAgo);
        return snapshot(
                state, entry, new RetentionPlan(List.of(), List.of(), state.seq(), List.of()));
    }

    /** The same with its last entry, and a past whose objects the caller has. */
    AccountSnapshot snapshot(AccountState state, Octets entry, RetentionPlan past) {
        Map<ObjectId, Octets> objects = new HashMap<>();
        Checkpoint checkpoint = encode(state, EntryHash.of(entry), entry.size(), past, objects);
        return new AccountSnapshot(checkpoint, entry, objects);
    }

    /** Writes a checkpoint into a map. */
    Checkpoint encode(
            AccountState state,
            EntryHash hash,
            long historyOctets,
            RetentionPlan past,
            Map<ObjectId, Octets> out) {
        var objects = new MemorySnapshotStore();
        var writer =
                new CheckpointWriter(
                        new ObjectWriter(account, environment.with(objects)),
                        InstalledCheckpoint.NOTHING);
        InstalledCheckpoint written =
                writer.write(state, Optional.of(hash), historyOctets, past, _ -> Superseded.NONE);
        objects.list(account).forEach(it -> out.put(it, objects.get(account, it)));
        return written.checkpoint().orElseThrow();
    }

    /** Fails with {@code CORRUPTION} if its parts do not fit together. */
    public AccountState stateOf(AccountSnapshot snapshot) {
        var objects = new MemorySnapshotStore();
        snapshot.objects().forEach((id, octets) -> objects.put(account, id, octets));
        CheckpointReader.Read read =
                new CheckpointReader(account, environment.with(objects))
                        .read(snapshot.checkpoint());
        if (!read.hash().equals(Optional.of(EntryHash.of(snapshot.entry())))) {
            throw LogReader.broken("A checkpoint does not name its last entry");
        }
        return read.state();
    }

    /**
     * Begins the log with a state, unless it has entries. Nobody can use it, as its contents are
     * missing.
     */
    public void begin(AccountSnapshot snapshot) {
        var _ = stateOf(snapshot);
        environment.log().create(account, Head.EMPTY);
        snapshot.objects()
                .forEach((id, octets) -> environment.snapshots().put(account, id, octets));
        var commit = new Commit(new CommitId(environment.newId()), List.of(snapshot.entry()));
        var _ =
                environment
                        .log()
                        .restart(
                                account,
                                Head.EMPTY,
                                commit,
                                Head.restarted(
                                        commit, snapshot.checkpoint(), Head.Status.FOLLOWING));
    }

    /**
     * Appends an entry that changes nothing, so that no commit which was decided on this head can
     * be appended later.
     */
    public void fence(Head head) {
        Map<QuotaResource, QuotaSetting> quota =
                new WholeState(account, environment, () -> {}).quotaSettings();
        var entry =
                new Entry(
                        new OpId(environment.newId()),
                        new Request.SetQuota(quota),
                        environment.clock().instant(),
                        new Actor.Owner(),
                        new Change.QuotaChanged(quota));
        var commit =
                new Commit(
                        new CommitId(environment.newId()),
                        List.of(
                                EntryCodec.encode(
                                        new EntryCodec.Linked(
                                                entry, head.predecessor(account), 0))));
        if (new Committer(account, environment).append(head, commit)
                instanceof AppendOutcome.Unknown) {
            throw new MailException(MailError.UNAVAILABLE, "A log could not be written");
        }
    }
}
