package io.culver.search.ingest;

import io.culver.mime.MessageReader;
import io.culver.mime.ParsedMessage;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.ContentRange;
import io.culver.model.EmailId;
import io.culver.model.EntryHash;
import io.culver.model.EntryId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MessageMeta;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/** An in-memory feed for tests. */
public final class MemoryFeed implements AccountFeed {
    private final Map<AccountId, Account> accounts = new HashMap<>();
    private Set<Long> damagedMetas = Set.of();
    private Set<Long> damagedOctets = Set.of();
    private boolean isWithoutHashes;
    private boolean isDown;
    private boolean isStuck;
    private Runnable whenStuck = () -> {};
    private int octetsUntilStuck = Integer.MAX_VALUE;
    private int refusals;
    private int octetsRead;

    /** Appends a message, and returns its change. */
    public synchronized ModSeq append(AccountId account, String message) {
        return append(account, message.getBytes(StandardCharsets.UTF_8));
    }

    public synchronized ModSeq append(AccountId account, byte[] message) {
        Account state = accounts.computeIfAbsent(account, _ -> new Account());
        state.change(message);
        state.lastId++;
        state.added.put(state.head, state.lastId);
        state.contents.put(state.lastId, message.clone());
        return new ModSeq(state.head);
    }

    /** Deletes a message. */
    public synchronized ModSeq expunge(AccountId account, long email) {
        Account state = account(account);
        state.change(new byte[0]);
        state.contents.remove(email);
        return new ModSeq(state.head);
    }

    /** Deletes a message for good. */
    public synchronized ModSeq sweep(AccountId account, long email) {
        account(account).lost = expunge(account, email);
        return account(account).lost;
    }

    @Override
    public synchronized Map<AccountId, ModSeq> losses(List<AccountId> some) {
        refuseIfDown();
        return some.stream()
                .collect(
                        Collectors.toMap(
                                it -> it, it -> accounts.getOrDefault(it, new Account()).lost));
    }

    @Override
    public synchronized Roaring64NavigableMap kept(AccountId account) {
        var kept = new Roaring64NavigableMap();
        account(account).contents.keySet().forEach(kept::addLong);
        return kept;
    }

    @Override
    public synchronized Roaring64NavigableMap keptLarger(AccountId account, long octets) {
        var kept = new Roaring64NavigableMap();
        account(account).contents.entrySet().stream()
                .filter(it -> it.getValue().length > octets)
                .forEach(it -> kept.addLong(it.getKey()));
        return kept;
    }

    /** Trims the log, so that only the current messages can be listed. */
    public synchronized void trim(AccountId account) {
        account(account).floor = account(account).head;
    }

    /** Resets the account to an empty one, as a restored backup may. */
    public synchronized void lose(AccountId account) {
        accounts.put(account, new Account());
    }

    /** Forgets all messages after a change, as a restored backup does. Reuses their email ids. */
    public synchronized void restore(AccountId account, ModSeq upTo) {
        Account state = account(account);
        Map<Long, Long> lost = state.added.tailMap(upTo.value(), false);
        state.contents.keySet().removeAll(lost.values());
        lost.clear();
        state.hashes.tailMap(upTo.value(), false).clear();
        state.lastId = state.contents.isEmpty() ? 0 : state.contents.lastKey();
        state.head = upTo.value();
    }

    /** Responds like earlier versions, which have no hashes. */
    public synchronized void setWithoutHashes(boolean isWithoutHashes) {
        this.isWithoutHashes = isWithoutHashes;
    }

    /** Sets the email ids whose metas, and whose octets, are damaged. */
    public synchronized void setDamaged(Set<Long> metas, Set<Long> octets) {
        damagedMetas = metas;
        damagedOctets = octets;
    }

    private static void refuseIfDamaged(Set<Long> damaged, EmailId email) {
        if (damaged.contains(email.value())) {
            throw new MailException(MailError.CORRUPTION, "damaged");
        }
    }

    /** Deletes the account. */
    public synchronized void delete(AccountId account) {
        accounts.remove(account);
    }

    /** Makes {@code since} and {@code read} block until this is set to false. */
    public synchronized void setStuck(boolean isStuck) {
        this.isStuck = isStuck;
        notifyAll();
    }

    /** Sets an action that each blocked call runs. */
    public synchronized void setWhenStuck(Runnable whenStuck) {
        this.whenStuck = whenStuck;
    }

    /** Makes calls block once this number of octets has been read. */
    public synchronized void setStuckAfter(int octets) {
        octetsUntilStuck = octets;
    }

    public synchronized boolean isStuck() {
        return isStuck;
    }

    public synchronized void setDown(boolean isDown) {
        this.isDown = isDown;
    }

    /** The number of calls that failed because the feed was down. */
    public synchronized int refusals() {
        return refusals;
    }

    /** The number of octets that were read. */
    public synchronized int octetsRead() {
        return octetsRead;
    }

    @Override
    public synchronized Set<AccountId> existing(Set<AccountId> candidates) {
        refuseIfDown();
        return candidates.stream().filter(accounts::containsKey).collect(Collectors.toSet());
    }

    @Override
    public synchronized Optional<AddedContents> since(
            AccountId account, ModSeq since, Optional<EntryId> known) {
        awaitUnstuck();
        Account state = account(account);
        boolean isOtherHistory =
                !isWithoutHashes
                        && known.filter(it -> !state.entry(it.seq()).equals(known)).isPresent();
        if (isOtherHistory || since.value() > state.head) {
            return Optional.empty();
        }
        var emails = new Roaring64NavigableMap();
        boolean isEverything = since.value() < state.floor;
        if (isEverything) {
            state.contents.keySet().forEach(emails::addLong);
        } else {
            state.added.tailMap(since.value(), false).values().forEach(emails::addLong);
        }
        var upTo = new ModSeq(state.head);
        Optional<EntryId> newest = isWithoutHashes ? Optional.empty() : state.entry(upTo);
        return Optional.of(new AddedContents(isEverything, emails, upTo, newest));
    }

    @Override
    public Map<EmailId, MessageMeta> describe(AccountId account, List<EmailId> emails) {
        Map<EmailId, byte[]> existing = new LinkedHashMap<>();
        synchronized (this) {
            for (EmailId email : emails) {
                refuseIfDamaged(damagedMetas, email);
                byte[] message = account(account).contents.get(email.value());
                if (message != null) {
                    existing.put(email, message);
                }
            }
        }
        // Not synchronized, so that calls for other accounts continue.
        Map<EmailId, MessageMeta> known = new LinkedHashMap<>();
        existing.forEach((email, message) -> known.put(email, meta(message)));
        return known;
    }

    @Override
    public synchronized List<Octets> read(AccountId account, List<ContentRange> ranges) {
        if (octetsRead >= octetsUntilStuck) {
            isStuck = true;
            octetsUntilStuck = Integer.MAX_VALUE;
        }
        awaitUnstuck();
        return ranges.stream().map(range -> read(account(account), range)).toList();
    }

    private Octets read(Account account, ContentRange range) {
        refuseIfDamaged(damagedOctets, range.email());
        byte[] message = account.contents.get(range.email().value());
        if (message == null) {
            throw new MailException(MailError.NO_SUCH_MESSAGE, "no such message");
        }
        int end = (int) Math.min(range.span().end(), message.length);
        octetsRead += end - (int) range.span().offset();
        return Octets.wrap(Arrays.copyOfRange(message, (int) range.span().offset(), end));
    }

    private synchronized void awaitUnstuck() {
        try {
            while (isStuck) {
                whenStuck.run();
                wait();
            }
        } catch (InterruptedException _) {
            throw new MailException(MailError.UNAVAILABLE, "interrupted");
        }
    }

    private void refuseIfDown() {
        if (isDown) {
            refusals++;
            throw new MailException(MailError.UNAVAILABLE, "down");
        }
    }

    private Account account(AccountId id) {
        refuseIfDown();
        Account account = accounts.get(id);
        if (account == null) {
            throw new MailException(MailError.NO_SUCH_ACCOUNT, "no such account");
        }
        return account;
    }

    /** The metadata that the mailbox service would store. */
    static MessageMeta meta(byte[] message) {
        var reader = new MessageReader();
        reader.accept(message, 0, message.length);
        return meta(reader.finish());
    }

    static MessageMeta meta(ParsedMessage read) {
        return new MessageMeta(
                new BlobId(new UUID(0, 0)),
                read.size(),
                "0".repeat(64),
                read.envelope(),
                read.structure(),
                read.header(),
                read.sentDate(),
                read.preview());
    }

    private static final class Account {
        private final TreeMap<Long, Long> added = new TreeMap<>();
        private final TreeMap<Long, byte[]> contents = new TreeMap<>();
        private final TreeMap<Long, EntryHash> hashes = new TreeMap<>();
        private long head;
        private long floor;
        private ModSeq lost = ModSeq.ZERO;
        private long lastId;

        /** Appends an entry, whose hash depends on all entries before it. */
        void change(byte[] what) {
            String content = hashes.get(head) + " " + new String(what, StandardCharsets.UTF_8);
            head++;
            hashes.put(head, EntryHash.of(Octets.wrap(content.getBytes(StandardCharsets.UTF_8))));
        }

        Optional<EntryId> entry(ModSeq seq) {
            return Optional.ofNullable(hashes.get(seq.value())).map(it -> new EntryId(seq, it));
        }
    }
}
