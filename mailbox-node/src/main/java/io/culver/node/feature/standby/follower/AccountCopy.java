package io.culver.node.feature.standby.follower;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.domain.NewContents;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.EntryId;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.link.SiteRole;
import io.culver.node.feature.standby.store.LeftOut;
import io.culver.node.frame.record.AccountRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * The writes of an {@link AccountTurn} whose verdict is to copy or to continue: first the log, then
 * the record, and last the names. Throws {@link Stop} if the account must be left out.
 *
 * @param isFirst whether the account has no name here yet, as in {@link Verdict#COPY}
 */
record AccountCopy(
        StandbyNode node,
        Primary primary,
        TurnRow row,
        TurnDeadline deadline,
        InterruptedSweep sweep,
        AccountTurn.BothSites both,
        boolean isFirst)
        implements LogCopy.Watcher {

    private AccountId account() {
        return row.key().id();
    }

    void write() {
        AccountTurn.Own own = both.own();
        var records = new RecordCopy(node);
        records.replaceUnsent(account(), own.unsent(), both.there().unsent());
        followLog();
        both.there()
                .record()
                .ifPresent(it -> records.write(own.record().orElseGet(() -> recordOf(it)), it));
        if (both.there().standing() == Primary.Standing.DELETED) {
            finishDeleted();
        } else {
            finishLive();
            requireAllContents();
        }
    }

    /** What this site has of the same account. */
    private AccountRecord recordOf(AccountRecord there) {
        return node.records().record(there.entry(), Optional.empty());
    }

    private void followLog() {
        Primary.Account there = both.there();
        var copy = new LogCopy(node, primary, account(), isFirst, this);
        if (isFirst) {
            copy.begin(row.copied());
        }
        Optional<Head> head =
                isFirst ? node.store().accountLog().head(account()) : both.own().head();
        Head.Status status = head.orElseThrow().status();
        if (status == Head.Status.FROZEN) {
            throw new Stop(LeftOut.Cause.FAILED, "It is damaged at the standby" + Stop.REINIT);
        }
        retryMissing();
        if (isFirst || !there.entries().isEmpty()) {
            changeStatus(status, Head.Status.OPEN);
            status = Head.Status.OPEN;
            EntryId end = (isFirst ? copy.end() : both.own().end()).orElseThrow();
            copy.follow(end, there.head().orElseThrow().seq(), there.entries(), both.brought());
        }
        changeStatus(
                status,
                switch (there.standing()) {
                    case OPEN, ARRIVING -> Head.Status.OPEN;
                    case HELD -> Head.Status.MOVING;
                    case DELETED -> Head.Status.CLOSED;
                });
    }

    /** Requests the contents again that the primary could not send before. */
    private void retryMissing() {
        List<EmailId> retried = row.missing().stream().map(EmailId::new).toList();
        if (!retried.isEmpty()) {
            Set<Long> still = new HashSet<>();
            new LogCopy(node, primary, account(), isFirst, it -> still.add(it.value()))
                    .fetch(retried);
            row.missing().retainAll(still);
        }
    }

    private void changeStatus(Head.Status from, Head.Status to) {
        if (from != to) {
            node.store().accountLog().setStatus(account(), from, to);
        }
    }

    private void finishDeleted() {
        var names = new NameCopy(node, primary);
        boolean wasLiveHere = both.own().entry().isPresent();
        node.here().entry(account()).ifPresent(names::delete);
        both.there().record().ifPresent(it -> names.writeDeleted(it, wasLiveHere));
        node.core().indexCopies().forget(account());
    }

    private void finishLive() {
        Primary.Account there = both.there();
        Optional<DirectoryEntry> before = both.own().entry();
        there.record().ifPresent(it -> new NameCopy(node, primary).write(before, it.entry()));
        if (before.isEmpty() && node.owners().owner(account()).cachedOutline().messageCount() > 0) {
            node.core().notices().imported(account(), there.head().orElseThrow().seq());
        }
        if (there.record().filter(it -> !it.credentials().isEmpty()).isPresent()) {
            // Fails, and so leaves the account out, if this site lacks the keys to read them.
            var _ = node.core().accounts().credentials().list(account());
        }
    }

    /** A missing content no longer matters once no mailbox has its message. */
    private void requireAllContents() {
        if (!row.missing().isEmpty()) {
            Roaring64Bitmap used = NewContents.of(node.owners().owner(account()).current());
            row.missing().removeIf(it -> !used.contains(it));
        }
        if (!row.missing().isEmpty()) {
            throw new Stop(LeftOut.Cause.FAILED, missingReason());
        }
    }

    private String missingReason() {
        return "It lacks %s messages that the primary cannot read: run 'culver account verify --content' there"
                .formatted(row.missing().size());
    }

    @Override
    public void missing(EmailId email) {
        if (isErasedAtPrimary() || sweep.mayHaveDeleted(email)) {
            return;
        }
        if (row.missing().size() >= SiteLimits.MISSING) {
            throw new Stop(LeftOut.Cause.FAILED, missingReason());
        }
        row.missing().add(email.value());
        row.store(row.leftOut(LeftOut.Cause.FAILED, missingReason()));
    }

    private boolean isErasedAtPrimary() {
        boolean isDeleted = both.there().standing() == Primary.Standing.DELETED;
        return both.there().record().map(AccountRecord::isErased).orElse(isDeleted);
    }

    @Override
    public void continuesFrom(AccountState outline) {
        deadline.setSmall(outline.messageCount() <= SiteLimits.SMALL_ACCOUNT);
    }

    /** Whether an entry's time is implausible. That matters, as sweeping deletes by these times. */
    static boolean isMisdated(Entry entry, Optional<Instant> complete, Instant now) {
        return complete.isPresent()
                && (entry.time().isBefore(complete.get().minus(RetentionLimits.LEAST_AGE))
                        || entry.time().isAfter(now.plus(SiteLimits.CLOCKS)));
    }

    @Override
    public void beforeAppending(Entry entry) {
        if (isMisdated(entry, row.complete(), node.now())) {
            throw new Stop(
                    LeftOut.Cause.REFUSED,
                    "The primary has dated a change " + entry.time() + Stop.REINIT);
        }
    }

    @Override
    public boolean isOverdue() {
        return deadline.hasPassed(node.monotonicNow())
                || node.here().site().known().role() != SiteRole.STANDBY;
    }

    @Override
    public void progress(long upTo) {
        row.setCopied(upTo);
        node.pause(Duration.ZERO);
        if (isOverdue()) {
            throw new Stop(LeftOut.Cause.UNFINISHED, TurnRow.BEING_COPIED);
        }
    }
}
