package io.culver.node.site.rescue;

import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.StoredCredential;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.LifeLimits;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.ShippedLog;
import io.culver.mailbox.sharing.AclIdentifiers;
import io.culver.model.AccountId;
import io.culver.model.EntryId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.ModSeq;
import io.culver.model.UidSet;
import io.culver.node.record.AccountRecord;
import io.culver.node.site.link.Primary;
import io.culver.node.site.link.SiteLimits;
import io.culver.node.site.standby.LogCopy;
import io.culver.node.site.standby.RecordCopy;
import io.culver.node.site.standby.StandbyNode;
import io.culver.node.site.store.SiteRows;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Rescues one account. It deletes no mail at either site. */
record AccountRescue(
        StandbyNode node, Primary former, AccountId account, boolean isPreview, Semaphore room) {
    /**
     * Returns what was done.
     *
     * @param hasChangedRecord whether the former primary has a change of its record that was not
     *     fetched
     */
    Rescued run(boolean hasChangedRecord) {
        String name = account.toString();
        List<String> lost = new ArrayList<>();
        try {
            Primary.Account there = former.account(account, Optional.empty(), true);
            Optional<AccountRecord> own = node.records().record(account);
            name = own.or(there::record).map(it -> it.entry().login().value()).orElse(name);
            if (hasChangedRecord) {
                own.ifPresent(it -> lost.addAll(differences(it, there.record())));
            }
            if (there.isRescued()
                    || there.standing() == Primary.Standing.ARRIVING
                    || there.head().filter(it -> !has(it)).isEmpty()) {
                return new Rescued(name, 0, 0, lost, Optional.empty());
            }
            Rescued done =
                    there.record().isEmpty()
                            ? new Rescued(name, 0, 0, lost, Optional.empty())
                            : inTurn(name, there, own, lost);
            if (!isPreview) {
                former.markRescued(account);
            }
            return done;
        } catch (MailException failure) {
            return new Rescued(name, 0, 0, lost, Optional.ofNullable(failure.getMessage()));
        }
    }

    private boolean has(EntryId entry) {
        return node.here().has(account)
                && node.store().accountLog().head(account).isPresent()
                && node.owners().wholeState(account).has(entry);
    }

    private static List<String> differences(AccountRecord own, Optional<AccountRecord> there) {
        if (there.filter(it -> it.deleted().isEmpty()).isEmpty()) {
            return own.deleted().isPresent() ? List.of() : List.of("deletion");
        }
        AccountRecord other = there.orElseThrow();
        List<String> lost = new ArrayList<>();
        BiConsumer<String, Function<AccountRecord, Object>> compare =
                (what, part) -> {
                    if (!part.apply(own).equals(part.apply(other))) {
                        lost.add(what);
                    }
                };
        compare.accept("password", it -> it.entry().hash());
        compare.accept(
                "app passwords or second factor",
                it -> it.credentials().stream().map(StoredCredential::id).toList());
        compare.accept("disabling or enabling", it -> it.entry().isDisabled());
        compare.accept("undeletion", AccountRecord::deleted);
        compare.accept("names", it -> it.entry().names());
        compare.accept("retention", AccountRecord::retention);
        compare.accept("expiry", AccountRecord::expiry);
        return lost;
    }

    /** Has three states on the heap. */
    private Rescued inTurn(
            String name, Primary.Account there, Optional<AccountRecord> own, List<String> lost) {
        room.acquireUninterruptibly();
        try {
            if (own.isPresent()) {
                return merge(name, lost);
            }
            boolean wasErased =
                    node.here().has(account)
                            || (node.store().accountLog().head(account).isEmpty()
                                    && firstUse().isPresent());
            return wasErased || there.standing() == Primary.Standing.DELETED
                    ? new Rescued(name, 0, 0, lost, Optional.empty())
                    : copy(there);
        } finally {
            room.release();
        }
    }

    private Optional<Long> firstUse() {
        return node.rows()
                .firstUse(account, node.here().site().known().term())
                .map(SiteRows.LogEnd::seq)
                .filter(it -> it >= 0);
    }

    private Rescued merge(String name, List<String> lost) {
        AccountState now = node.owners().wholeState(account).readAny().state();
        ShippedLog log = node.owners().shipped(account);
        Optional<ModSeq> forkedAt =
                firstUse().map(it -> now.lives().lastUpTo(new ModSeq(it + LifeLimits.NUMBERS - 1)));
        AccountState there = log.stateOf(former.snapshot(account, true));
        // Without the state of the fork, the oldest one there serves: what both sites have is
        // recognized by its octets.
        AccountState fork =
                forkedAt.flatMap(log::upTo)
                        .orElseGet(() ->
                                forkedAt.equals(Optional.of(there.seq()))
                                        ? there
                                        : log.stateOf(former.snapshot(account, false)));
        var work = new LostWork(fork, there);
        lost.addAll(work.others());
        boolean isDeleted = node.here().entry(account).isEmpty();
        if (isDeleted && !work.added().isEmpty()) {
            throw new MailException(
                    MailError.CANNOT,
                    "It is deleted here, and has new mail there: undelete it to get that");
        }
        long messages = new RescuedMessages(node, account, isPreview).append(former, work, now);
        Map<MailboxId, UidSet> hidden = isDeleted ? Map.of() : work.hidden(now);
        if (!isPreview && !isDeleted) {
            hidden.forEach(this::renumber);
            if (work.exceedsTheGap()) {
                node.core().lives().resync(account);
            }
        }
        return new Rescued(
                name,
                messages,
                hidden.values().stream().mapToLong(UidSet::size).sum(),
                lost,
                Optional.empty());
    }

    private void renumber(MailboxId mailbox, UidSet uids) {
        AccountOwner owner = node.owners().owner(account);
        for (List<UidSet.Range> some :
                uids.ranges().stream()
                        .gather(Gatherers.windowFixed(SiteLimits.PER_CALL))
                        .toList()) {
            UidSet part = uids.intersect(UidSet.of(some.getFirst().first(), some.getLast().last()));
            owner.current()
                    .mailbox(mailbox)
                    .ifPresent(it ->
                            owner.executeAll(
                                    List.of(new Request.MoveMessages(mailbox, part, it.name()))));
        }
    }

    /** An account that only the former primary has comes whole, with all its numbers. */
    private Rescued copy(Primary.Account there) {
        AccountRecord record = there.record().orElseThrow();
        DirectoryEntry entry = withFreeNames(record.entry());
        List<String> lost = new ArrayList<>();
        record.entry().names().stream()
                .filter(it -> !entry.names().contains(it))
                .forEach(it -> lost.add("the name " + it));
        if (isPreview) {
            return new Rescued(
                    entry.login().value(),
                    node.owners()
                            .shipped(account)
                            .stateOf(former.snapshot(account, true))
                            .messageCount(),
                    0,
                    lost,
                    Optional.empty(),
                    true);
        }
        var copy =
                new LogCopy(
                        node,
                        former,
                        account,
                        true,
                        it -> lost.add("the damaged message M" + it.value()));
        node.here().numbers().markAsNew(account);
        copy.remove();
        copy.begin(0);
        copy.follow(there.head().orElseThrow().seq(), List.of());
        AccountState state = node.owners().owner(account).current();
        if (there.standing() == Primary.Standing.HELD) {
            var _ = node.owners().statuses().hold(account);
        }
        new RecordCopy(node).write(node.records().record(entry, Optional.empty()), record);
        AccountStore accounts = node.core().accounts();
        AclIdentifiers.shares(state).recordIn(accounts.sharing(), account, entry.login());
        if (!accounts.directory().add(entry)) {
            throw new MailException(
                    MailError.ALREADY_EXISTS, "Another account has just taken its name");
        }
        return new Rescued(
                entry.login().value(), state.messageCount(), 0, lost, Optional.empty(), true);
    }

    private DirectoryEntry withFreeNames(DirectoryEntry entry) {
        Predicate<LoginName> isFree = it -> node.core().accounts().directory().find(it).isEmpty();
        return entry.with(
                isFree.test(entry.login())
                        ? entry.login()
                        : new LoginName(
                                "rescued-"
                                        + account.toString().substring(0, 8)
                                        + "-"
                                        + entry.login()),
                entry.aliases().stream().filter(isFree).collect(Collectors.toSet()));
    }
}
