package io.culver.node.feature.transfer.move;

import io.culver.accounts.intent.Claim;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.StoredCredential;
import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.ingest.ArrivingReplies;
import io.culver.mailbox.ingest.ChunkFormat;
import io.culver.mailbox.ingest.PendingWrites;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.store.BlobStore;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.NewContent;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.EntryId;
import io.culver.model.GroupName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MessageMeta;
import io.culver.model.Octets;
import io.culver.node.frame.record.AccountRecord;
import io.culver.node.frame.record.AccountRecords;
import io.culver.node.frame.record.DeclaredRows;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes one account that comes from another store. Its login names are added last, so nobody can
 * open it before it is complete.
 *
 * <p>Its intent records the email ids of its contents, as the log that names them comes later.
 */
public final class AccountWriter implements Arrival {

    private final Destination here;
    private final AccountOwners owners;
    private final Store store;
    private final AccountStore accounts;
    private final AccountRecords records;
    private final DeclaredRows rows;
    private final Set<AccountId> arriving;
    private final RandomGenerator random;
    private final PendingWrites writes;

    /** Null before the beginning has arrived, and after the end. */
    private @Nullable AccountId account;

    private final Set<Long> emailBlocks = new HashSet<>();

    /** Null before the first entry has arrived. */
    private @Nullable ArrivingLog log;

    /** Null before the first content. */
    private @Nullable ArrivingReplies replies;

    private AccountPart.Terms terms = AccountPart.Terms.NONE;

    /** The numbers that the account had reached here before it was deleted. */
    private Optional<AccountState.Counters> given = Optional.empty();

    /** Absent unless the account may be older than what this store knows of it. */
    private Optional<DeletedCopy> deleted = Optional.empty();

    /** The last entry of the deleted account, if that can be undeleted. */
    private Optional<EntryId> replaced = Optional.empty();

    private final ForeignRights rights = new ForeignRights();

    /** The contents of rows that this version does not take. */
    private final Set<String> notTaken = new LinkedHashSet<>();

    private boolean isComplete;
    private List<GroupName> groups = List.of();

    /** Whether the directory has the names, or may still get them. */
    private boolean mayBeNamed;

    /**
     * Waits for the beginning.
     *
     * @param arriving all accounts that are being written
     */
    public AccountWriter(Destination here, Set<AccountId> arriving) {
        this.here = here;
        this.arriving = arriving;
        owners = here.owners();
        store = here.store();
        accounts = here.accounts();
        records = new AccountRecords(store, accounts);
        rows = new DeclaredRows(accounts.registry(), here.catalogue());
        random = here.random();
        writes = new PendingWrites(here.threads());
    }

    @Override
    public void write(AccountPart part, Claim claim) {
        switch (part) {
            case AccountPart.Beginning it -> begin(it, claim);
            case AccountPart.Content it -> write(it, claim);
            case AccountPart.CheckpointObject it -> {
                AccountId id = account();
                writes.begin(() -> store.snapshots().put(id, it.id(), it.octets()));
            }
            case AccountPart.Entries it -> write(it);
            case AccountPart.UidlPage it -> store.uidls().put(account(), it.page());
            case AccountPart.Row it -> {
                if (!rows.accept(account(), it.row())) {
                    notTaken.add(it.content());
                }
            }
            case AccountPart.Dropped _ -> {} // the caller reports it
            case AccountPart.End it -> end(it);
        }
    }

    private AccountId account() {
        AccountId begun = account;
        if (begun == null) {
            throw new MailException(MailError.INVALID, "The beginning of the account is missing");
        }
        return begun;
    }

    private void begin(AccountPart.Beginning beginning, Claim claim) {
        AccountId id = beginning.account();
        if (account != null || isComplete) {
            throw new MailException(MailError.INVALID, "One account at a time");
        }
        arriving.add(id);
        terms = beginning.terms();

        try {
            replaced = here.check(beginning);
            if (replaced.filter(it -> !it.seq().equals(terms.replaces())).isPresent()) {
                throw new MailException(
                        MailError.ALREADY_EXISTS,
                        "The account was deleted here, and 'culver account undelete' can restore it; --replace gives it up");
            }
            Optional<AccountState> former =
                    terms.mayBeOutdated() ? stateOfDeleted(id) : Optional.empty();
            given = former.map(AccountState::counters);
            if (terms.repeatsRevocations()) {
                deleted = Optional.of(new DeletedCopy(here, beginning, former));
                deleted.get().keep();
            }
        } catch (RuntimeException refusal) {
            arriving.remove(id);
            throw refusal;
        }
        account = id; // only now may a failure delete anything
        new ArrivalEnds(here).removeAll(claim); // of an interrupted move, or of the deleted account
        if (deleted.filter(DeletedCopy::hasCredentials).isEmpty()) {
            accounts.credentials().deleteAll(id);
        }
        store.accountLog().create(id, Head.EMPTY);
    }

    private Optional<AccountState> stateOfDeleted(AccountId id) {
        try {
            return Cause.MISSING_KEY.otherwise(
                    () -> Optional.of(owners.wholeState(id).readAny().state()), Optional.empty());
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.NO_SUCH_ACCOUNT, MailError.CORRUPTION);
            return Optional.empty();
        }
    }

    /** From here on, this object does not change the account any more. */
    private void leave() {
        AccountId id = account;
        if (id != null) {
            account = null;
            arriving.remove(id);
        }
    }

    private void write(AccountPart.Content content, Claim claim) {
        AccountId id = account();
        long block = content.email().value() / ArrivalEnds.BLOCK;
        if (emailBlocks.add(block)) {
            claim.note(block);
        }
        MessageMeta meta = content.meta().decode();
        if (replies == null) {
            replies = new ArrivingReplies(store.messages(), id);
        }
        replies.add(content.email(), meta);
        BlobStore blobs = store.blobs();
        List<Octets> chunks = content.chunks();
        if (chunks.size() == 1 && Blob.of(meta).chunks() == 1) {
            writes.begin(() -> {
                if (store.messages().keepsOctets(meta.size())) {
                    Octets plain = ChunkFormat.asPlain(meta.blob(), chunks.getFirst());
                    store.messages()
                            .put(id, new NewContent(content.email(), meta, Optional.of(plain)));
                } else {
                    blobs.put(id, meta.blob(), 0, chunks.getFirst());
                    store.messages().put(id, content.email(), meta);
                }
            });
            return;
        }
        if (content.first() == 0) {
            store.messages().put(id, content.email(), meta); // by which its chunks can be deleted
        }
        for (int i = 0; i < chunks.size(); i++) {
            int chunk = i;
            writes.begin(
                    () -> blobs.put(id, meta.blob(), content.first() + chunk, chunks.get(chunk)));
        }
    }

    private void finishWrites() {
        writes.await();
        writes.throwFailure();
    }

    /** The first entries replace the empty log. */
    private void write(AccountPart.Entries entries) {
        AccountId id = account();
        finishWrites(); // the append makes them durable
        if (log == null) {
            owners.statuses().close(id);
            log = new ArrivingLog(id, store.accountLog(), here);
        }
        log.append(entries);
    }

    private void end(AccountPart.End end) {
        AccountId id = account();
        if (!end.entry().account().equals(id)) {
            throw new MailException(MailError.INVALID, "This is the end of another account");
        }
        finishWrites();
        if (log == null) {
            throw new MailException(MailError.CORRUPTION, "The account's log is missing");
        }
        log.finish(end);
        // Fails unless the whole state and the log fit together.
        AccountState state = owners.owner(id).current();
        here.check(end, terms, state);
        if (replies != null) {
            replies.link(state);
        }
        deleted = deleted.filter(it -> !it.isEarlierThan(state, replaced));
        if (terms.mayBeOutdated()) {
            here.lives().begin(id, given);
        }
        if (!terms.keepsRights()) {
            owners.owner(id).executeAll(rights.narrowing(state));
        }
        owners.claimAllRecent(id, owners.owner(id).current());

        write(end.record());
        end.holds().ifPresent(it -> here.holds().place(id, it));
        groups = here.users().groups().listedFor(id);
        complete(deleted.map(it -> it.repeatRevocations(end.entry(), state)).orElse(end.entry()));
        leave();
        isComplete = true;
    }

    private void complete(DirectoryEntry entry) {
        Optional<DeletedCopy> erased = deleted.filter(DeletedCopy::staysDeleted);
        mayBeNamed = erased.isPresent(); // it may be undeleted as soon as it has its record
        if (erased.isPresent() && erased.get().deleteAgain(entry)) {
            here.holds().confirm(entry.account());
            return;
        }
        DirectoryEntry named = erased.isPresent() ? entry.withDisabled(true) : entry;
        open(named);
        new ArrivalEnds(here).complete(named);
    }

    /** What was taken over from the account's deleted copy, in words. */
    public List<String> takenOver() {
        return deleted.map(DeletedCopy::lines).orElse(List.of());
    }

    private void write(AccountRecord record) {
        List<StoredCredential> allowed =
                record.credentials().stream()
                        .filter(it -> terms.keepsRights() || rights.keeps(it))
                        .toList();
        List<StoredCredential> kept =
                deleted.map(it -> it.credentialsFor(record.entry(), allowed)).orElse(allowed);
        // The pages of UIDLs are stored already, and a new life may have extended them.
        AccountRecord stored = records.read(record.entry());
        records.write(stored, record.withCredentials(kept).withUidls(stored.uidls()), this::newId);
    }

    private void open(DirectoryEntry entry) {
        AccountDirectory directory = accounts.directory();
        try {
            // After a retry, the store may find the entry that this call has added.
            mayBeNamed =
                    directory.add(entry)
                            || directory
                                    .find(entry.login())
                                    .filter(it -> it.account().equals(entry.account()))
                                    .isPresent();
        } catch (RuntimeException doubtful) {
            mayBeNamed = !(doubtful instanceof MailException it && it.error() == MailError.LIMIT);
            throw doubtful;
        }
        if (!mayBeNamed) {
            throw new MailException(
                    MailError.ALREADY_EXISTS, "Another account has taken a name of this one");
        }
    }

    /**
     * The memberships that the deleted account still had here. Ending them would lift negative
     * rights.
     */
    public List<String> kept() {
        return groups.stream().map(it -> AccountPart.Dropped.membershipIn(it).content()).toList();
    }

    /** Returns what was dropped here. Fails with {@code INVALID} if the account is incomplete. */
    public List<String> finish() {
        if (!isComplete) {
            throw new MailException(MailError.INVALID, "The end of the account is missing");
        }
        return Stream.concat(rights.dropped().stream(), notTaken.stream()).toList();
    }

    @Override
    public void discard(Claim claim) {
        writes.await();
        AccountId id = account;
        if (id == null) {
            return;
        }
        try {
            if (mayBeNamed) {
                throw new MailException(MailError.OUTCOME_UNKNOWN, "Users may have logged in");
            }
            // The mail of an account that has got its names must never be removed.
            if (here.users().names().find(claim.intent()).isEmpty()) {
                new ArrivalEnds(here).removeAll(claim);
            }
        } finally {
            owners.statuses().forget(id); // another attempt will write another log
            leave();
        }
    }

    private UUID newId() {
        return new UUID(random.nextLong(), random.nextLong());
    }
}
