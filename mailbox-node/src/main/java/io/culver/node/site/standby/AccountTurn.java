package io.culver.node.site.standby;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.domain.NewContents;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.owner.ShippedLog;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.EntryId;
import io.culver.model.LoginName;
import io.culver.model.ModSeq;
import io.culver.node.record.AccountRecord;
import io.culver.node.site.link.Primary;
import io.culver.node.site.link.SiteLimits;
import io.culver.node.site.link.Unsent;
import io.culver.node.site.store.LeftOut;
import io.culver.node.site.store.SiteRows;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/** What one pass does for one account. It ends with the account complete, or {@link LeftOut}. */
final class AccountTurn implements LogCopy.Watcher {
    private static final String REINIT = ": see 'culver site reinit'";

    private final StandbyNode node;
    private final Primary primary;
    private final AccountId account;
    private final LeftOutRows.Row row;
    private final NameCopy names;
    private final long begun = System.nanoTime();
    private final Set<Long> missing = new TreeSet<>();
    private Optional<Instant> complete;
    private Optional<LoginName> name;
    private Optional<ModSeq> reached = Optional.empty();
    private long copied;
    private boolean isErased;

    /** Ends a turn early. */
    private static final class Stop extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final LeftOut.Cause kind;

        Stop(LeftOut.Cause kind, String reason) {
            super(reason, null, false, false);
            this.kind = kind;
        }
    }

    AccountTurn(StandbyNode node, Primary primary, LeftOutRows.Row row) {
        this.node = node;
        this.primary = primary;
        this.row = row;
        account = row.key().id();
        names = new NameCopy(node, primary);
        complete = row.complete();
        name = row.stored().flatMap(LeftOut::account);
        copied = row.stored().map(LeftOut::copied).orElse(0L);
        row.stored().map(LeftOut::missing).ifPresent(missing::addAll);
    }

    /** Returns the end of the primary's log; absent if it has not answered. */
    Optional<ModSeq> take(boolean withRecord) {
        Optional<LeftOut> outcome;
        try {
            follow(withRecord || row.stored().isPresent());
            outcome = Optional.empty();
        } catch (Stop stop) {
            outcome = leftOut(stop.kind, String.valueOf(stop.getMessage()));
        } catch (RuntimeException failure) {
            outcome = leftOut(LeftOut.Cause.FAILED, LeftOutRows.reason(failure));
        }
        if (!isDiscarded()) {
            row.store(outcome);
        }
        return reached;
    }

    private boolean isDiscarded() {
        return row.stored().filter(it -> it.cause() == LeftOut.Cause.DISCARDED).isPresent();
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
    private record Both(Own own, Primary.Account there) {}

    private void follow(boolean withRecord) {
        Both both = ask(read(withRecord));
        if (!withRecord && !isOrdinary(both.there)) {
            both = ask(read(true));
        }
        Verdict verdict = decide(both);
        if (verdict.deletesCopy()) {
            discard();
            both = ask(read(true));
            verdict = decide(both);
        }
        if (isDiscarded() && !verdict.deletesCopy()) {
            row.store(leftOut(LeftOut.Cause.UNFINISHED, "It is being copied"));
        }
        switch (verdict) {
            case CONTINUE, COPY -> write(both.own, both.there, verdict == Verdict.COPY);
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
        name = entry.map(DirectoryEntry::login).or(() -> name);
        return new Own(
                entry,
                entry.filter(_ -> withRecord).map(this::recordOf),
                node.records().unsent(account),
                node.store().accountLog().head(account));
    }

    private AccountRecord recordOf(DirectoryEntry entry) {
        return node.records().record(entry, Optional.empty());
    }

    private Both ask(Own own) {
        Optional<EntryId> known =
                own.head.flatMap(it -> it.hash().map(hash -> new EntryId(it.seq(), hash)));
        Primary.Account there =
                primary.account(account, known, own.record.isPresent() || own.entry.isEmpty());
        reached = Optional.of(there.head().map(EntryId::seq).orElse(new ModSeq(Long.MAX_VALUE)));
        return new Both(own, there);
    }

    private Verdict decide(Both both) {
        both.there.record().ifPresent(this::recognize);
        var there =
                new Verdict.There(
                        both.there.standing(),
                        both.there.relation(),
                        both.there.record().isPresent());
        isErased = there.isErased();
        Verdict.Name named = nameOf(both.own);
        complete = complete.filter(_ -> named != Verdict.Name.NONE);
        // This reads the whole account, so only where it can matter.
        boolean isExpendable =
                there.differs()
                        && named != Verdict.Name.NONE
                        && !isDiscarded()
                        && both.own.head.filter(it -> isRescued(it) || neverHadMail()).isPresent();
        Verdict.Log log = both.own.head.map(AccountTurn::logOf).orElse(Verdict.Log.NONE);
        return Verdict.of(new Verdict.Here(named, log, mark(), isExpendable), there);
    }

    private Verdict.Name nameOf(Own own) {
        if (own.entry.isPresent()) {
            return Verdict.Name.LIVE;
        }
        return node.here().has(account) ? Verdict.Name.DELETED : Verdict.Name.NONE;
    }

    private static Verdict.Log logOf(Head head) {
        if (head.isFollowing()) {
            return Verdict.Log.BEGUN;
        }
        return head.isClosed() ? Verdict.Log.CLOSED : Verdict.Log.OPEN;
    }

    private Verdict.Mark mark() {
        if (row.stored().isEmpty()) {
            return Verdict.Mark.NONE;
        }
        return isDiscarded() ? Verdict.Mark.DISCARDED : Verdict.Mark.LEFT_OUT;
    }

    private void write(Own own, Primary.Account there, boolean isFirst) {
        var records = new RecordCopy(node);
        RecordCopy.require(
                records.writeUnsent(account, own.unsent, there.unsent())
                        || records.writeUnsent(
                                account, node.records().unsent(account), there.unsent()));
        followLog(there, own.head, isFirst);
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
        if (name.isEmpty()) {
            node.here()
                    .names()
                    .record(account, record.entry().login()); // in case that its row is damaged
            name = Optional.of(record.entry().login());
        }
    }

    /** Counts only until the account was complete once. Later, the primary could make up a fork. */
    private boolean isRescued(Head head) {
        return complete.isEmpty()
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
        row.store(leftOut(LeftOut.Cause.DISCARDED, "It is copied anew"));
        names.forget(account);
        new LogCopy(node, primary, account, true, this).remove();
        node.rows().setRescued(account, Optional.empty());
    }

    private void followLog(Primary.Account there, Optional<Head> own, boolean isFirst) {
        var copy = new LogCopy(node, primary, account, isFirst, this);
        AccountLog log = node.store().accountLog();
        if (isFirst) {
            copy.begin(copied);
        }
        Head.Status status =
                isFirst ? log.head(account).orElseThrow().status() : own.orElseThrow().status();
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
            copy.follow(there.head().orElseThrow().seq(), there.entries());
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
            there.record()
                    .ifPresent(it ->
                            names.writeDeleted(
                                    it.entry(),
                                    it.deleted()
                                            .filter(_ -> before.isEmpty())
                                            .orElseGet(node::now)));
            node.core().indexCopies().forget(account);
            return;
        }
        there.record().ifPresent(it -> names.write(before, it.entry()));
        if (before.isEmpty() && node.owners().owner(account).cached().messageCount() > 0) {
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
        if (isErased) {
            return;
        }
        if (missing.size() >= SiteLimits.MISSING) {
            throw new Stop(LeftOut.Cause.FAILED, lacks());
        }
        missing.add(email.value());
        row.store(leftOut(LeftOut.Cause.FAILED, lacks()));
    }

    /** Sweeping believes the times of entries. */
    @Override
    public void beforeAppending(Entry entry) {
        if (complete.filter(
                        it ->
                                entry.time().isBefore(it.minus(RetentionLimits.LEAST_AGE))
                                        || entry.time().isAfter(node.now().plus(SiteLimits.CLOCKS)))
                .isPresent()) {
            throw new Stop(
                    LeftOut.Cause.REFUSED,
                    "The primary has dated a change " + entry.time() + REINIT);
        }
    }

    @Override
    public void progress(long upTo) {
        copied = upTo;
        node.pause(Duration.ZERO);
        if (row.holdsOthersUp() && System.nanoTime() - begun > SiteLimits.TURN.toNanos()) {
            throw new Stop(LeftOut.Cause.UNFINISHED, "It is being copied");
        }
    }
}
