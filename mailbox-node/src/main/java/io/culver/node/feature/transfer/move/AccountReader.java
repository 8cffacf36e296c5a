package io.culver.node.feature.transfer.move;

import io.culver.accounts.directory.Groups;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.NewContents;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.limits.CheckpointLimits;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.AccountSnapshot;
import io.culver.mailbox.owner.RestorablePast;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.LogEntry;
import io.culver.mailbox.store.MetaPage;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.EmailId;
import io.culver.model.EntryHash;
import io.culver.model.GroupName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.Optionals;
import io.culver.node.frame.record.AccountRecord;
import io.culver.node.frame.record.AccountRecords;
import io.culver.node.frame.record.DeclaredRows;
import io.culver.storage.catalogue.Catalogue;
import io.culver.storage.catalogue.Fate;
import io.culver.storage.catalogue.Section;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.roaringbitmap.longlong.LongIterator;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * Reads accounts whole, also while they are in use. Passes on chunks in formats that all versions
 * read. What is damaged stays so, and what is missing is left out.
 */
public final class AccountReader {
    private final AccountOwners owners;
    private final Store store;
    private final AccountStore accounts;
    private final DeclaredRows rows;
    private final CarriedHolds holds;

    public AccountReader(
            AccountOwners owners, Store store, AccountStore accounts, Catalogue catalogue) {
        this.owners = owners;
        this.store = store;
        this.accounts = accounts;
        rows = new DeclaredRows(accounts.registry(), catalogue);
        holds = new CarriedHolds(accounts.registry());
    }

    /**
     * Reads what can be written before the end of the account is known: the contents of messages
     * that were added after {@code since}, also those expunged again, and the objects of
     * checkpoints. If {@code since} is zero, reads the beginning and all contents.
     *
     * @param known objects to leave out
     * @return the last change that was taken into account
     */
    public ModSeq readBeforeTheEnd(
            DirectoryEntry entry, ModSeq since, Set<ObjectId> known, Consumer<AccountPart> out) {
        ModSeq upTo = readContents(entry, since, out);
        readObjects(entry.account(), known, out);
        return upTo;
    }

    private ModSeq readContents(DirectoryEntry entry, ModSeq since, Consumer<AccountPart> out) {
        AccountId account = entry.account();
        NamedContents named =
                head(account).isClosed()
                        ? NamedContents.of(owners.shipped(account)::replay, since)
                        : NamedContents.of(owners.owner(account), since);
        if (since.equals(ModSeq.ZERO)) {
            out.accept(beginning(entry, holds.read(account).isPresent()));
        }
        readContents(account, named.emails(), out);
        return named.upTo();
    }

    private void readContents(
            AccountId account, Roaring64Bitmap emails, Consumer<AccountPart> out) {
        var missing = new Roaring64Bitmap();
        LongIterator each = emails.getLongIterator();
        while (each.hasNext()) {
            List<EmailId> some = new ArrayList<>();
            while (each.hasNext() && some.size() < MailboxLimits.METAS_PER_READ) {
                some.add(new EmailId(each.next()));
            }
            readSome(account, some, out).forEach(it -> missing.addLong(it.value()));
        }
        // What was expunged or deleted may have been swept. What a mailbox still has is lost.
        if (!missing.isEmpty() && isOpen(account)) {
            missing.and(NewContents.of(owners.shipped(account).latest()));
            missing.forEach(_ -> out.accept(AccountPart.Dropped.DAMAGED_MESSAGE));
        }
    }

    private boolean isOpen(AccountId account) {
        return store.accountLog().head(account).filter(it -> !it.isClosed()).isPresent();
    }

    /** Returns the messages of which the store lacks the meta or the octets. */
    private Set<EmailId> readSome(
            AccountId account, List<EmailId> emails, Consumer<AccountPart> out) {
        Set<EmailId> missing = new HashSet<>(emails);
        Consumer<AccountPart> noting =
                part -> {
                    if (part instanceof AccountPart.Content it && !it.chunks().isEmpty()) {
                        missing.remove(it.email());
                    }
                    out.accept(part);
                };
        for (int from = 0; from < emails.size(); ) {
            MetaPage page =
                    store.messages()
                            .get(account, emails.subList(from, emails.size()), StoredMeta.WHOLE);
            page.damaged().forEach(_ -> out.accept(AccountPart.Dropped.DAMAGED_MESSAGE));
            missing.removeAll(page.damaged());
            Map<EmailId, StoredMeta> some = new LinkedHashMap<>();
            long octets = 0;
            for (var found : page.found().entrySet()) {
                some.put(found.getKey(), found.getValue());
                octets += found.getValue().blob().size().octets();
                if (some.size() == MailboxLimits.BEGINNINGS
                        || octets >= MailboxLimits.BEGINNINGS_OCTETS) {
                    readChunks(account, some, noting);
                    octets = 0;
                }
            }
            readChunks(account, some, noting);
            from += page.covered();
        }
        return missing;
    }

    /** Reads the first chunks of these messages concurrently, as most messages have just one. */
    private void readChunks(
            AccountId account, Map<EmailId, StoredMeta> metas, Consumer<AccountPart> out) {
        Map<EmailId, Blob> blobs = HashMap.newHashMap(metas.size());
        metas.forEach((email, meta) -> blobs.put(email, meta.blob()));
        Map<BlobId, Octets> beginnings = store.blobs().beginnings(account, blobs);
        metas.forEach((email, meta) -> {
            Blob blob = meta.blob();
            Octets beginning = beginnings.get(blob.id());
            if (beginning == null) { // alone, it fails if a bucket has lost it
                beginning = store.blobs().beginnings(account, Map.of(email, blob)).get(blob.id());
            }
            if (beginning == null) {
                out.accept(new AccountPart.Content(email, meta, 0, unread(account, email, blob)));
            } else {
                readPieces(account, email, meta, beginning, out);
            }
        });
        metas.clear();
    }

    /**
     * No chunk if the first one is missing. If it is damaged, an empty one, as that is reported.
     */
    private List<Octets> unread(AccountId account, EmailId email, Blob blob) {
        try {
            var _ = store.blobs().get(account, email, blob.id(), 0);
        } catch (MailException failure) {
            if (failure.error() == MailError.NO_SUCH_MESSAGE) {
                return List.of();
            }
            failure.rethrowUnless(MailError.CORRUPTION);
        }
        return List.of(Octets.EMPTY);
    }

    private void readPieces(
            AccountId account,
            EmailId email,
            StoredMeta meta,
            Octets beginning,
            Consumer<AccountPart> out) {
        int count = meta.blob().chunks();
        int first = 0;
        BlobId blob = meta.blob().id();
        List<Octets> piece = new ArrayList<>(List.of(beginning));
        for (int next = 1; next < count; next++) {
            if (piece.size() == MailboxLimits.PENDING_WRITES) {
                out.accept(new AccountPart.Content(email, meta, first, piece));
                piece.clear();
                first = next;
            }
            Optional<Octets> chunk = chunk(account, email, blob, next);
            if (chunk.isEmpty()) {
                break;
            }
            piece.add(chunk.get());
        }
        out.accept(new AccountPart.Content(email, meta, first, piece));
    }

    /**
     * A deletion that was interrupted can leave part of a message, and a legal hold keeps it so.
     */
    private Optional<Octets> chunk(AccountId account, EmailId email, BlobId blob, int number) {
        try {
            return Optional.of(store.blobs().get(account, email, blob, number));
        } catch (MailException failure) {
            if (failure.error() != MailError.NO_SUCH_MESSAGE || !owners.guard().keeps(account)) {
                throw failure;
            }
            return Optional.empty();
        }
    }

    /**
     * Reads the same as {@link #readBeforeTheEnd}, then the log and the end. If another checkpoint
     * is installed meanwhile, begins again with that one.
     */
    public void readToTheEnd(
            DirectoryEntry entry, ModSeq since, Set<ObjectId> known, Consumer<AccountPart> out) {
        AccountId account = entry.account();
        ModSeq last = since;
        for (int attempt = 1; ; attempt++) {
            Head head = head(account);
            last = readBeforeTheEnd(entry, last, known, out);
            Optional<MailException> failure = tryReadEntries(account, head, out);
            if (head.checkpoint().equals(head(account).checkpoint())) {
                if (failure.isPresent()) {
                    throw failure.get();
                }
                readRecord(entry, head, holds.read(account), out);
                return;
            }
            if (attempt == CheckpointLimits.LOAD_ATTEMPTS) {
                throw new MailException(
                        MailError.UNAVAILABLE, "The account changes too fast to be read");
            }
        }
    }

    /**
     * Reads one retained state of an account, without its past. Passwords and settings are the
     * latest.
     */
    public void readState(DirectoryEntry entry, AccountState state, Consumer<AccountPart> out) {
        AccountId account = entry.account();
        AccountSnapshot snapshot = owners.shipped(account).snapshot(state);
        out.accept(beginning(entry, holds.read(account).isPresent()));
        readContents(account, NewContents.of(state), out);
        Instant time = state.window().lastTime().orElse(Instant.MIN);
        readSnapshot(entry, snapshot, holds.read(account, time), out);
    }

    /**
     * Reads an account with the past that its user can restore, and nothing that could reveal a
     * legal hold.
     */
    public void readWithinRetention(DirectoryEntry entry, Consumer<AccountPart> out) {
        AccountId account = entry.account();
        out.accept(beginning(entry, false));
        RestorablePast past = owners.restorablePast(account);
        AccountSnapshot snapshot =
                past.encode(
                        (id, octets) -> out.accept(new AccountPart.CheckpointObject(id, octets)));
        readContents(account, past.emails(), out);
        var _ = owners.statuses().of(account); // fails if it was deleted meanwhile
        readSnapshot(entry, snapshot, Optional.empty(), out);
    }

    private AccountPart.Beginning beginning(DirectoryEntry entry, boolean isUnderHold) {
        return new AccountPart.Beginning(
                entry.account(),
                entry.names(),
                isUnderHold,
                store.marks().release().number(),
                AccountPart.Terms.NONE);
    }

    private void readSnapshot(
            DirectoryEntry entry,
            AccountSnapshot snapshot,
            Optional<Octets> carried,
            Consumer<AccountPart> out) {
        ModSeq seq = snapshot.checkpoint().seq();
        snapshot.objects()
                .forEach((id, octets) -> out.accept(new AccountPart.CheckpointObject(id, octets)));
        out.accept(new AccountPart.Entries(seq, List.of(snapshot.entry())));
        var head =
                new Head(
                        seq,
                        Optional.empty(),
                        Optional.of(EntryHash.of(snapshot.entry())),
                        Optional.of(snapshot.checkpoint()),
                        seq);
        readRecord(entry, head, carried, out);
    }

    /** A deleted account may be losing its contents, unless it is under legal hold. */
    private Head head(AccountId account) {
        return store.accountLog()
                .head(account)
                .filter(it -> !it.isClosed() || owners.guard().keeps(account))
                .orElseThrow(MailException::noSuchAccount);
    }

    private void readObjects(AccountId account, Set<ObjectId> known, Consumer<AccountPart> out) {
        for (ObjectId id : store.snapshots().list(account)) {
            if (!known.contains(id)) {
                // An object is deleted once no checkpoint needs it any more.
                Optionals.unless(MailError.CORRUPTION, () -> store.snapshots().get(account, id))
                        .ifPresent(it -> out.accept(new AccountPart.CheckpointObject(id, it)));
            }
        }
    }

    /** Fails if entries were trimmed, as another checkpoint is installed. */
    private Optional<MailException> tryReadEntries(
            AccountId account, Head head, Consumer<AccountPart> out) {
        try {
            readEntries(account, head, out);
            return Optional.empty();
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            return Optional.of(failure);
        }
    }

    private void readEntries(AccountId account, Head head, Consumer<AccountPart> out) {
        for (ModSeq last = head.floor(); head.seq().isAfter(last); ) {
            List<Octets> entries = new ArrayList<>();
            for (LogEntry it :
                    store.accountLog().entries(account, last, CheckpointLimits.LOG_PAGE_ENTRIES)) {
                if (!it.seq().isAfter(head.seq())) {
                    entries.add(it.entry());
                }
            }
            if (entries.isEmpty()) {
                throw new MailException(MailError.CORRUPTION, "The log ends before its head");
            }
            out.accept(new AccountPart.Entries(last.next(), entries));
            last = new ModSeq(last.value() + entries.size());
        }
    }

    /** Reads all that is neither log nor mail, and ends the account. */
    private void readRecord(
            DirectoryEntry entry, Head head, Optional<Octets> carried, Consumer<AccountPart> out) {
        AccountId account = entry.account();
        for (Section section : rows.sections(it -> it.pack() == Fate.Pack.CARRIED)) {
            rows.of(account, section)
                    .forEach(it -> out.accept(new AccountPart.Row(it, section.content())));
        }
        for (Section section : rows.sections(it -> it.pack() == Fate.Pack.DROPPED)) {
            if (rows.of(account, section).findAny().isPresent()) {
                out.accept(new AccountPart.Dropped(section.content()));
            }
        }
        for (GroupName group : new Groups(accounts).listedFor(account)) {
            out.accept(AccountPart.Dropped.membershipIn(group));
        }
        AccountRecord record = new AccountRecords(store, accounts).read(entry);
        record.uidls().forEach(it -> out.accept(new AccountPart.UidlPage(it)));
        out.accept(
                new AccountPart.End(record, head.seq(), head.hash(), head.checkpoint(), carried));
    }
}
