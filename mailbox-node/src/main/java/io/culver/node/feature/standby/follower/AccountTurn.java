package io.culver.node.feature.standby.follower;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.owner.ShippedLog;
import io.culver.mailbox.peer.StandbyWork;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.EntryId;
import io.culver.model.LoginName;
import io.culver.model.ModSeq;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.standby.link.Unsent;
import io.culver.node.feature.standby.store.LeftOut;
import io.culver.node.feature.standby.store.SiteRows;
import io.culver.node.feature.transfer.move.AccountPart;
import io.culver.node.frame.record.AccountRecord;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The work of one pass on one account: it reads both sites, and decides on a {@link Verdict}.
 * {@link AccountCopy} does the writes. The turn ends with the account complete, or left out by its
 * {@link TurnRow}. A slow turn is <em>detached</em>: it continues while its pass ends.
 *
 * <p>For one thread. Another one may call {@link #isSmall}, {@link #tryToDetach} and {@link
 * #stopSoon}.
 */
final class AccountTurn {
    /**
     * What this site has before it calls the primary. Each write expects it, so that an old answer
     * cannot replace a newer one.
     */
    record Own(
            Optional<DirectoryEntry> entry,
            Optional<AccountRecord> record,
            Unsent unsent,
            Optional<Head> head) {
        /** The last entry of the log. */
        Optional<EntryId> end() {
            return head.flatMap(it -> it.hash().map(hash -> new EntryId(it.seq(), hash)));
        }

        /** Whether to request the primary's record: to compare it, or for a first copy. */
        boolean needsRecord() {
            return record.isPresent() || entry.isEmpty();
        }
    }

    /** What both sites have, and the contents that came with the primary's answer. */
    record BothSites(Own own, Primary.Account there, List<AccountPart.Content> brought) {}

    private final StandbyNode node;
    private final Primary primary;
    private final AccountId account;
    private final TurnRow row;
    private final Instant begun;
    private final boolean wasLeftOut;
    private final boolean wantsRecord;
    private final TurnDeadline deadline = new TurnDeadline();

    /** What {@link #prepare} has read; absent if that failed. */
    private Optional<Own> prepared = Optional.empty();

    /** The end of the primary's log in its last answer, up to which the pass confirms changes. */
    private Optional<ModSeq> reached = Optional.empty();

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
        this.row = new TurnRow(row);
        this.begun = begun;
        wasLeftOut = row.stored().isPresent();
        wantsRecord = withRecord || wasLeftOut;
        account = row.key().id();
    }

    RecordKey key() {
        return row.key();
    }

    boolean wasLeftOut() {
        return wasLeftOut;
    }

    /** Whether it is left out only for lack of time, and has a log that can be continued. */
    boolean isCatchingUp() {
        return row.hasCause(LeftOut.Cause.UNFINISHED)
                && row.missing().isEmpty()
                && prepared.flatMap(Own::head).filter(it -> !it.isFollowing()).isPresent();
    }

    /**
     * Reads this site's copy, and returns what to request. Absent after a failure: {@link #take}
     * reads again, and reports it.
     */
    Optional<Primary.Wanted> prepare() {
        try {
            prepared = Optional.of(read(wantsRecord));
        } catch (RuntimeException _) {
            return Optional.empty();
        }
        return prepared.map(it -> new Primary.Wanted(account, it.end(), it.needsRecord()));
    }

    /**
     * @param fetched the answer to what {@link #prepare} has returned, if there is one
     */
    Assignment.Outcome take(Optional<Primary.Fetched> fetched) {
        Optional<LeftOut> next = Optional.empty();
        try {
            StandbyWork.FOLLOWING.run(() -> follow(fetched));
        } catch (Stop stop) {
            next = row.leftOut(stop.kind, String.valueOf(stop.getMessage()));
        } catch (RuntimeException failure) {
            next = row.leftOut(LeftOut.Cause.FAILED, LeftOutRows.reason(failure));
        } finally {
            deadline.end();
        }
        if (next.isEmpty() && isDetached()) {
            // The time of its part has advanced meanwhile, so only a later turn may delete the row.
            if (wantsRecord) {
                row.setComplete(Optional.of(begun));
            }
            next = row.unfinished();
        }
        return row.end(next, reached);
    }

    boolean isSmall() {
        return deadline.isSmall();
    }

    boolean isDetached() {
        return deadline.isDetached();
    }

    /** Leaves the account out, so that the turn can continue after its pass. */
    boolean tryToDetach() {
        return deadline.tryToDetach(this::leaveOut, node::monotonicNow);
    }

    private void leaveOut() {
        if (!node.here().has(account)) {
            row.setComplete(Optional.empty());
        }
        row.storeIfAbsent(row.unfinished());
    }

    /** Ends the turn after its next message or page of entries. */
    void stopSoon() {
        deadline.expire();
    }

    private void follow(Optional<Primary.Fetched> fetched) {
        Own own = prepared.orElseGet(() -> read(wantsRecord));
        BothSites both =
                fetched.filter(_ -> prepared.isPresent())
                        .map(it -> new BothSites(own, it.account(), it.contents()))
                        .orElseGet(() -> request(own));
        if (!own.needsRecord() && !canFollowWithoutRecord(both.there)) {
            both = request(read(true));
        }
        Verdict verdict = decide(both);
        if (verdict.deletesCopy()) {
            discard();
            both = request(read(true));
            verdict = decide(both);
        }
        if (row.isDiscarded() && !verdict.deletesCopy()) {
            row.store(row.unfinished());
        }
        carryOut(verdict, both);
    }

    private void carryOut(Verdict verdict, BothSites both) {
        switch (verdict) {
            case CONTINUE, COPY -> {
                var sweep = new InterruptedSweep(node, primary, account);
                boolean isFirst = verdict == Verdict.COPY;
                new AccountCopy(node, primary, row, deadline, sweep, both, isFirst).write();
            }
            case SKIP -> {}
            case COPY_ANEW, ERASE -> throw new Stop(LeftOut.Cause.DISCARDED, TurnRow.COPIED_ANEW);
            case LEAVE_OUT_REPLACED ->
                    throw new Stop(LeftOut.Cause.FAILED, "The primary is replacing it");
            case LEAVE_OUT_FORKED ->
                    throw new Stop(
                            LeftOut.Cause.FORKED,
                            "The primary has another history of it, as after a restore"
                                    + Stop.REINIT);
            case LEAVE_OUT_SWEPT ->
                    throw new Stop(
                            LeftOut.Cause.FORKED,
                            "The primary no longer has the changes that follow" + Stop.REINIT);
        }
    }

    private static boolean canFollowWithoutRecord(Primary.Account there) {
        return there.standing() == Primary.Standing.OPEN
                && there.relation() == ShippedLog.Relation.CONTINUES;
    }

    private Own read(boolean withRecord) {
        Optional<DirectoryEntry> entry = node.here().entry(account);
        entry.map(DirectoryEntry::login).ifPresent(row::setName);
        return new Own(
                entry,
                entry.filter(_ -> withRecord)
                        .map(it -> node.records().record(it, Optional.empty())),
                node.records().unsent(account),
                node.store().accountLog().head(account));
    }

    private BothSites request(Own own) {
        Primary.Account there = primary.account(account, own.end(), own.needsRecord());
        return new BothSites(own, there, List.of());
    }

    private Verdict decide(BothSites both) {
        reached =
                Optional.of(both.there.head().map(EntryId::seq).orElse(new ModSeq(Long.MAX_VALUE)));
        both.there.record().ifPresent(this::checkAndTakeName);
        var there =
                new Verdict.There(
                        both.there.standing(),
                        both.there.relation(),
                        both.there.record().isPresent());
        if (both.there.isUnderHold()) {
            new ShippedHolds(node).expect(account);
        }
        Verdict.Name named = nameOf(both.own);
        if (named == Verdict.Name.NONE) {
            row.setComplete(Optional.empty());
        } else if (row.hasCause(LeftOut.Cause.DISCARDED) && node.owners().guard().keeps(account)) {
            row.store(row.unfinished()); // the hold has arrived after the operator's command
        }
        // The last condition reads the whole account, so the others come first.
        boolean isExpendable =
                there.differs()
                        && named != Verdict.Name.NONE
                        && !row.isDiscarded()
                        && both.own.head.filter(it -> isRescued(it) || neverHadMail()).isPresent();
        Verdict.Log log = both.own.head.map(Verdict.Log::of).orElse(Verdict.Log.NONE);
        return Verdict.of(new Verdict.Here(named, log, row.mark(), isExpendable), there);
    }

    private Verdict.Name nameOf(Own own) {
        if (own.entry.isPresent()) {
            return Verdict.Name.LIVE;
        }
        return node.here().has(account) ? Verdict.Name.DELETED : Verdict.Name.NONE;
    }

    private void checkAndTakeName(AccountRecord record) {
        if (!record.entry().account().equals(account)) {
            throw new Stop(
                    LeftOut.Cause.REFUSED, "The primary has sent the record of another account");
        }
        if (!row.hasName() && !record.isErased()) {
            LoginName login = record.entry().login();
            node.here().names().record(account, login); // in case that its row is damaged
            row.setName(login);
        }
    }

    /**
     * Whether the other site has rescued this whole log, so that it may be deleted. That holds only
     * until the account is complete once: later, the primary could fake a fork to delete the copy.
     */
    private boolean isRescued(Head head) {
        if (row.complete().isPresent() || node.owners().guard().keeps(account)) {
            return false; // under a legal hold, its history must be packed first
        }
        var end = new SiteRows.LogEnd(node.here().site().known().term(), head.seq().value());
        return node.rows().isRescued(account, end);
    }

    private boolean neverHadMail() {
        AccountState own = node.owners().wholeState(account).readAny().state();
        return own.nextEmail().equals(AccountState.EMPTY.nextEmail());
    }

    /** Deletes this site's copy. The row goes first, so that a later turn finishes the deletion. */
    private void discard() {
        row.discard();
        new NameCopy(node, primary).forget(account);
        new LogCopy(node, primary, account, true, _ -> {}).remove();
        node.rows().setRescued(account, Optional.empty());
    }
}
