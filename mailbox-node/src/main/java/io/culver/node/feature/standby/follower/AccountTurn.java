package io.culver.node.feature.standby.follower;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.domain.NewContents;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.owner.ShippedLog;
import io.culver.mailbox.peer.StandbyWork;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.EntryId;
import io.culver.model.LoginName;
import io.culver.model.ModSeq;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.link.SiteRole;
import io.culver.node.feature.standby.link.Unsent;
import io.culver.node.feature.standby.store.LeftOut;
import io.culver.node.feature.standby.store.SiteRows;
import io.culver.node.feature.transfer.move.AccountPart;
import io.culver.node.frame.record.AccountRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * What one pass does for one account: it reads both sites, and carries out the {@link Verdict}. It
 * ends with the account complete, or {@link LeftOut}.
 *
 * <p>For one thread. Another one may call {@link #isSmall}, {@link #tryToDetach} and {@link
 * #stopSoon}.
 */
final class AccountTurn implements LogCopy.Watcher {
    private static final String REINIT = ": see 'culver site reinit'";

    private final StandbyNode node;
    private final Primary primary;
    private final AccountId account;
    private final LeftOutRows.Row row;
    private final NameCopy names;
    private final InterruptedSweep sweep;
    private final Instant begun;
    private final boolean wasLeftOut;
    private final boolean wantsRecord;
    private final TurnDeadline deadline = new TurnDeadline();
    private final Set<Long> missing = new ConcurrentSkipListSet<>();
    private volatile Optional<Instant> complete;
    private volatile Optional<LoginName> name;
    private volatile long copied;
    private volatile boolean isSmall;

    private Optional<Own> prepared = Optional.empty();
    private Optional<ModSeq> reached = Optional.empty();
    private boolean isErased;

    /**
     * @param begun as {@link Assignment#begun}
     */
    AccountTurn(
            StandbyNode node,
            Primary primary,
            LeftOutRows.Row row,
            boolean withRecord,
            Instant begun) {
        this.node = node;
        this.primary = primary;
        this.row = row;
        this.begun = begun;
        wasLeftOut = row.stored().isPresent();
        wantsRecord = withRecord || wasLeftOut;
        account = row.key().id();
        names = new NameCopy(node, primary);
        sweep = new InterruptedSweep(node, primary, account);
        complete = row.complete();
        name = row.stored().flatMap(LeftOut::account);
        copied = row.stored().map(LeftOut::copied).orElse(0L);
        row.stored().map(LeftOut::missing).ifPresent(missing::addAll);
    }

    RecordKey key() {
        return row.key();
    }

    boolean wasLeftOut() {
        return wasLeftOut;
    }

    /** Whether it is left out only for lack of time, and has a log that can be continued. */
    boolean isCatchingUp() {
        return row.stored().filter(it -> it.cause() == LeftOut.Cause.UNFINISHED).isPresent()
                && missing.isEmpty()
                && prepared.flatMap(Own::head).filter(it -> !it.isFollowing()).isPresent();
    }

    /**
     * Reads what is here, and returns what to request. Absent after a failure: {@link #take} reads
     * again, and reports it.
     */
    Optional<Primary.Wanted> prepare() {
        try {
            prepared = Optional.of(read(wantsRecord));
        } catch (RuntimeException _) {
            return Optional.empty();
        }
        return prepared.map(this::wanted);
    }

    /**
     * @param fetched the answer to what {@link #prepare} has returned, if there is one
     */
    Assignment.Outcome take(Optional<Primary.Fetched> fetched) {
        Optional<LeftOut> next = Optional.empty();
        try {
            StandbyWork.FOLLOWING.run(() -> follow(fetched));
        } catch (Stop stop) {
            next = leftOut(stop.kind, String.valueOf(stop.getMessage()));
        } catch (RuntimeException failure) {
            next = leftOut(LeftOut.Cause.FAILED, LeftOutRows.reason(failure));
        } finally {
            deadline.end();
        }
        if (next.isEmpty() && isDetached()) {
            // The time of its part has advanced meanwhile, so only a later turn may delete the row.
            if (wantsRecord) {
                complete = Optional.of(begun);
            }
            next = unfinished();
        }
        return row.end(isDiscarded() ? row.stored() : next, reached);
    }

    boolean isDetached() {
        return deadline.isDetached();
    }

    /** Leaves the account out, so that the turn can continue after its pass. */
    boolean tryToDetach() {
        return deadline.tryToDetach(this::leaveOut, node::now);
    }

    private void leaveOut() {
        if (!node.here().has(account)) {
            complete = Optional.empty();
        }
        row.storeIfAbsent(unfinished());
    }

    /** Ends the turn after its next message or page of entries. */
    void stopSoon() {
        deadline.expire();
    }

    private Optional<LeftOut> unfinished() {
        return leftOut(LeftOut.Cause.UNFINISHED, "It is being copied");
    }

    private boolean isDiscarded() {
        return row.stored().filter(LeftOut::isGivenUp).isPresent();
    }

    private boolean isPacked() {
        return row.stored().filter(it -> it.cause() == LeftOut.Cause.PACKED).isPresent();
    }

    private Optional<LeftOut> leftOut(LeftOut.Cause cause, String reason) {
        return Optional.of(
                new LeftOut(
                        row.key(), name, cause, reason, complete, List.copyOf(missing), copied));
    }

    /**
     * What this site has before the primary is asked. Each write expects it, so that an old answer
     * cannot replace a newer one.
     */
    private record Own(
            Optional<DirectoryEntry> entry,
            Optional<AccountRecord> record,
            Unsent unsent,
            Optional<Head> head) {}

    /** What both sites have. */
    private record Both(Own own, Primary.Account there, List<AccountPart.Content> brought) {}

    private void follow(Optional<Primary.Fetched> fetched) {
        Own own = prepared.orElseGet(() -> read(wantsRecord));
        Both both =
                fetched.filter(_ -> prepared.isPresent())
                        .map(it -> new Both(own, it.account(), it.contents()))
                        .orElseGet(() -> ask(own));
        if (!wanted(own).withRecord() && !isOrdinary(both.there)) {
            both = ask(read(true));
        }
        Verdict verdict = decide(both);
        if (verdict.deletesCopy()) {
            discard();
            both = ask(read(true));
            verdict = decide(both);
        }
        if (isDiscarded() && !verdict.deletesCopy()) {
            row.store(unfinished());
        }
        switch (verdict) {
            case CONTINUE, COPY -> write(both, verdict == Verdict.COPY);
            case SKIP -> {}
            case COPY_ANEW, ERASE -> throw new Stop(LeftOut.Cause.DISCARDED, "It is copied anew");
            case LEAVE_OUT_REPLACED ->
                    throw new Stop(LeftOut.Cause.FAILED, "The primary is replacing it");
            case LEAVE_OUT_FORKED ->
                    throw new Stop(
                            LeftOut.Cause.FORKED,
                            "The primary has another history of it, as after a restore" + REINIT);
            case LEAVE_OUT_SWEPT ->
                    throw new Stop(
                            LeftOut.Cause.FORKED,
                            "The primary no longer has the changes that follow" + REINIT);
        }
    }

    /** Whether it can be followed without its record. */
    private static boolean isOrdinary(Primary.Account there) {
        return there.standing() == Primary.Standing.OPEN
                && there.relation() == ShippedLog.Relation.CONTINUES;
    }

    private Own read(boolean withRecord) {
        Optional<DirectoryEntry> entry = node.here().entry(account);
        if (entry.isPresent()) {
            name = entry.map(DirectoryEntry::login);
        }
        return new Own(
                entry,
                entry.filter(_ -> withRecord).map(this::recordOf),
                node.records().unsent(account),
                node.store().accountLog().head(account));
    }

    private AccountRecord recordOf(DirectoryEntry entry) {
        return node.records().record(entry, Optional.empty());
    }

    private Primary.Wanted wanted(Own own) {
        Optional<EntryId> known =
                own.head.flatMap(it -> it.hash().map(hash -> new EntryId(it.seq(), hash)));
        return new Primary.Wanted(account, known, own.record.isPresent() || own.entry.isEmpty());
    }

    private Both ask(Own own) {
        Primary.Wanted wanted = wanted(own);
        return new Both(
                own, primary.account(account, wanted.known(), wanted.withRecord()), List.of());
    }

    private Verdict decide(Both both) {
        reached =
                Optional.of(both.there.head().map(EntryId::seq).orElse(new ModSeq(Long.MAX_VALUE)));
        both.there.record().ifPresent(this::recognize);
        var there =
                new Verdict.There(
                        both.there.standing(),
                        both.there.relation(),
                        both.there.record().isPresent());
        isErased =
                there.isErased() || both.there.record().filter(AccountRecord::isErased).isPresent();
        if (both.there.isUnderHold()) {
            new ShippedHolds(node).expect(account);
        }
        Verdict.Name named = nameOf(both.own);
        if (named == Verdict.Name.NONE) {
            complete = Optional.empty();
        } else if (isDiscarded() && !isPacked() && node.owners().guard().keeps(account)) {
            row.store(unfinished()); // the hold has arrived after the operator's command
        }
        // This reads the whole account, so only where it can matter.
        boolean isExpendable =
                there.differs()
                        && named != Verdict.Name.NONE
                        && !isDiscarded()
                        && both.own.head.filter(it -> isRescued(it) || neverHadMail()).isPresent();
        Verdict.Log log = both.own.head.map(Verdict.Log::of).orElse(Verdict.Log.NONE);
        return Verdict.of(new Verdict.Here(named, log, mark(), isExpendable), there);
    }

    private Verdict.Name nameOf(Own own) {
        if (own.entry.isPresent()) {
            return Verdict.Name.LIVE;
        }
        return node.here().has(account) ? Verdict.Name.DELETED : Verdict.Name.NONE;
    }

    private Verdict.Mark mark() {
        if (row.stored().isEmpty()) {
            return Verdict.Mark.NONE;
        }
        return isDiscarded() ? Verdict.Mark.DISCARDED : Verdict.Mark.LEFT_OUT;
    }

    private void write(Both both, boolean isFirst) {
        Own own = both.own;
        Primary.Account there = both.there;
        var records = new RecordCopy(node);
        records.replaceUnsent(account, own.unsent, there.unsent());
        followLog(both, isFirst);
        there.record()
                .ifPresent(
                        it -> records.write(own.record.orElseGet(() -> recordOf(it.entry())), it));
        finish(there, own.entry);
    }

    private void recognize(AccountRecord record) {
        if (!record.entry().account().equals(account)) {
            throw new Stop(
                    LeftOut.Cause.REFUSED, "The primary has sent the record of another account");
        }
        if (name.isEmpty() && !record.isErased()) {
            node.here()
                    .names()
                    .record(account, record.entry().login()); // in case that its row is damaged
            name = Optional.of(record.entry().login());
        }
    }

    /** Counts only until the account was complete once. Later, the primary could make up a fork. */
    private boolean isRescued(Head head) {
        return complete.isEmpty()
                && !node.owners().guard().keeps(account) // its history must be packed
                && node.rows()
                        .isRescued(
                                account,
                                new SiteRows.LogEnd(
                                        node.here().site().known().term(), head.seq().value()));
    }

    private boolean neverHadMail() {
        AccountState own = node.owners().wholeState(account).readAny().state();
        return own.nextEmail().equals(AccountState.EMPTY.nextEmail());
    }

    private void discard() {
        complete = Optional.empty();
        missing.clear();
        copied = 0;
        row.store(
                leftOut(
                        isPacked() ? LeftOut.Cause.PACKED : LeftOut.Cause.DISCARDED,
                        "It is copied anew"));
        names.forget(account);
        new LogCopy(node, primary, account, true, this).remove();
        node.rows().setRescued(account, Optional.empty());
    }

    private void followLog(Both both, boolean isFirst) {
        Primary.Account there = both.there;
        var copy = new LogCopy(node, primary, account, isFirst, this);
        AccountLog log = node.store().accountLog();
        if (isFirst) {
            copy.begin(copied);
        }
        Head.Status status =
                isFirst
                        ? log.head(account).orElseThrow().status()
                        : both.own.head.orElseThrow().status();
        if (status == Head.Status.FROZEN) {
            throw new Stop(LeftOut.Cause.FAILED, "It is damaged at the standby" + REINIT);
        }
        List<EmailId> retried = missing.stream().map(EmailId::new).toList();
        if (!retried.isEmpty()) {
            Set<Long> still = new HashSet<>();
            new LogCopy(node, primary, account, isFirst, it -> still.add(it.value()))
                    .fetch(retried);
            missing.retainAll(still);
        }
        if (isFirst || !there.entries().isEmpty()) {
            change(status, Head.Status.OPEN);
            status = Head.Status.OPEN;
            EntryId end = (isFirst ? copy.end() : wanted(both.own).known()).orElseThrow();
            copy.follow(end, there.head().orElseThrow().seq(), there.entries(), both.brought);
        }
        change(
                status,
                switch (there.standing()) {
                    case OPEN, ARRIVING -> Head.Status.OPEN;
                    case HELD -> Head.Status.MOVING;
                    case DELETED -> Head.Status.CLOSED;
                });
    }

    private void change(Head.Status from, Head.Status to) {
        if (from != to) {
            node.store().accountLog().setStatus(account, from, to);
        }
    }

    private void finish(Primary.Account there, Optional<DirectoryEntry> before) {
        if (there.standing() == Primary.Standing.DELETED) {
            node.here().entry(account).ifPresent(names::delete);
            there.record().ifPresent(it -> names.writeDeleted(it, before.isPresent()));
            node.core().indexCopies().forget(account);
            return;
        }
        there.record().ifPresent(it -> names.write(before, it.entry()));
        if (before.isEmpty() && node.owners().owner(account).cachedOutline().messageCount() > 0) {
            node.core().notices().imported(account, there.head().orElseThrow().seq());
        }
        if (there.record().filter(it -> !it.credentials().isEmpty()).isPresent()) {
            var _ = node.core().accounts().credentials().list(account); // needs their keys
        }
        if (!missing.isEmpty()) {
            Roaring64Bitmap used = NewContents.of(node.owners().owner(account).current());
            missing.removeIf(it -> !used.contains(it));
        }
        if (!missing.isEmpty()) {
            throw new Stop(LeftOut.Cause.FAILED, lacks());
        }
    }

    private String lacks() {
        return "It lacks %s messages that the primary cannot read: run 'culver account verify --content' there"
                .formatted(missing.size());
    }

    @Override
    public void missing(EmailId email) {
        if (isErased || sweep.mayHaveDeleted(email)) {
            return;
        }
        if (missing.size() >= SiteLimits.MISSING) {
            throw new Stop(LeftOut.Cause.FAILED, lacks());
        }
        missing.add(email.value());
        row.store(leftOut(LeftOut.Cause.FAILED, lacks()));
    }

    @Override
    public void continuesFrom(AccountState outline) {
        isSmall = outline.messageCount() <= SiteLimits.SMALL_ACCOUNT;
    }

    /** False until the turn has read the account's size. */
    boolean isSmall() {
        return isSmall;
    }

    /** Sweeping believes the times of entries. */
    static boolean isMisdated(Entry entry, Optional<Instant> complete, Instant now) {
        return complete.isPresent()
                && (entry.time().isBefore(complete.get().minus(RetentionLimits.LEAST_AGE))
                        || entry.time().isAfter(now.plus(SiteLimits.CLOCKS)));
    }

    @Override
    public void beforeAppending(Entry entry) {
        if (isMisdated(entry, complete, node.now())) {
            throw new Stop(
                    LeftOut.Cause.REFUSED,
                    "The primary has dated a change " + entry.time() + REINIT);
        }
    }

    @Override
    public boolean isOverdue() {
        return deadline.hasPassed(node.now())
                || node.here().site().known().role() != SiteRole.STANDBY;
    }

    @Override
    public void progress(long upTo) {
        copied = upTo;
        node.pause(Duration.ZERO);
        if (isOverdue()) {
            throw new Stop(LeftOut.Cause.UNFINISHED, "It is being copied");
        }
    }
}
