package io.culver.node.feature.standby.rescue;

import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewLife;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.ShippedLog;
import io.culver.mailbox.sharing.AclIdentifiers;
import io.culver.mailbox.store.Head;
import io.culver.model.AccessControlList;
import io.culver.model.AccountId;
import io.culver.model.AclEntry;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Right;
import io.culver.model.Rights;
import io.culver.node.feature.standby.follower.LogCopy;
import io.culver.node.feature.standby.follower.RecordCopy;
import io.culver.node.feature.standby.follower.StandbyNode;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.Survey;
import io.culver.node.feature.takeover.later.Revocation;
import io.culver.node.frame.record.AccountRecord;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Copies an account that only the former primary has, with all its numbers. Its name comes last, so
 * nobody uses a part of it.
 */
record WholeCopy(Rescue rescue, AccountId account, Survey.Found found, Findings findings) {
    void run() {
        StandbyNode node = rescue.node();
        Primary.Account there = rescue.former().account(account, Optional.empty(), true);
        AccountRecord record = there.record().orElseThrow();
        DirectoryEntry entry = withFreeNames(record.entry());
        findings.name = entry.login().value();
        record.entry().names().stream()
                .filter(it -> !entry.names().contains(it))
                .forEach(it -> findings.lost.add("the name " + it));
        AccountState state;
        if (rescue.isPreview()) {
            state = node.owners().shipped(account).stateOf(rescue.former().snapshot(account, true));
        } else {
            state = copyLog(there);
            new RecordCopy(node).write(node.records().record(entry, Optional.empty()), record);
            AclIdentifiers.shares(state)
                    .recordIn(node.core().accounts().sharing(), account, entry.login());
            // A group may be what excludes the user from a mailbox.
            found.groups().ifPresent(it -> rescue.groups().replace(entry, it));
            if (!node.core().domains().addBeyondLimits(entry)) {
                throw new MailException(
                        MailError.ALREADY_EXISTS, "Another account has just taken its name");
            }
        }
        findings.messages = state.messageCount();
        findings.isCopied = true;
    }

    /**
     * To be called before any mail comes, as the user is among the readers of these groups'
     * mailboxes.
     */
    void joinGroups() {
        DirectoryEntry entry = withFreeNames(found.record().orElseThrow().entry());
        found.groups().ifPresent(it -> rescue.groups().replace(entry, it));
    }

    private AccountState copyLog(Primary.Account there) {
        AccountOwners owners = rescue.node().owners();
        var copy =
                new LogCopy(
                        rescue.node(),
                        rescue.former(),
                        account,
                        true,
                        it -> findings.lost.add("the damaged message M" + it.value()));
        fetch(copy, there);
        // The life records the fork, for a repetition and for the rescue after a further promotion.
        Head head = rescue.node().store().accountLog().head(account).orElseThrow();
        Optional<AccountState> copied =
                owners.wholeState(account)
                        .beginLife(
                                head,
                                it -> NewLife.afterPromotion(it, false, false, rescue.node().now()),
                                _ -> {});
        MarkedLog.requireUnchanged(copied.isPresent());
        AccountState state = copied.orElseThrow();
        state.mailboxes().forEach(it -> excludeNewReaders(state, it));
        if (there.standing() == Primary.Standing.HELD) {
            owners.statuses().hold(account);
        }
        return state;
    }

    /** Copies an account that only a legal hold keeps here. It gets no name, and no findings. */
    void runErased() {
        StandbyNode node = rescue.node();
        Primary.Account there = found.account().orElseThrow();
        AccountRecord record = there.record().orElseThrow();
        fetch(new LogCopy(node, rescue.former(), account, true, _ -> {}), there);
        node.owners().statuses().close(account);
        AccountRecord own = node.records().record(record.entry(), Optional.empty());
        new RecordCopy(node).write(own, own.withLogins(record.logins()));
        rescue.here().guardedAccounts().directory().putDeletion(Deletion.erased(record.entry()));
    }

    private void fetch(LogCopy copy, Primary.Account there) {
        rescue.here().numbers().markAsNew(account);
        if (!canContinue(copy)) {
            MarkedLog.requireUnchanged(!rescue.here().has(account));
            copy.remove();
        }
        copy.begin(0);
        copy.follow(there.head().orElseThrow().seq(), List.of());
    }

    private boolean canContinue(LogCopy copy) {
        Optional<Head> head = rescue.node().store().accountLog().head(account);
        return head.isEmpty()
                || ((head.get().isOpen() || head.get().isFollowing())
                        && rescue.former().account(account, copy.end(), false).relation()
                                == ShippedLog.Relation.CONTINUES);
    }

    /** The same rights can have other readers here, as groups may have changed. */
    private void excludeNewReaders(AccountState state, MailboxState mailbox) {
        for (AclEntry entry : Readers.reading(mailbox.acl(), false)) {
            AccessControlList alone =
                    new AccessControlList(Readers.reading(mailbox.acl(), true)).with(entry);
            if (!new Readers(rescue, account).areAmong(alone, mailbox.acl())) {
                var revocation =
                        new Revocation(
                                mailbox.id(),
                                new AclEntry(entry.identifier(), false, Rights.of(Right.READ)));
                rescue.node()
                        .owners()
                        .owner(account)
                        .executeAll(revocation.in(state).stream().toList());
                findings.remarks.add(
                        revocation.words(state) + ", as groups may have other users here");
            }
        }
    }

    private DirectoryEntry withFreeNames(DirectoryEntry entry) {
        Predicate<LoginName> isFree =
                it -> rescue.node().core().accounts().directory().find(it).isEmpty();
        String prefix = "rescued-" + account.toString().substring(0, 8) + "-";
        return entry.with(
                isFree.test(entry.login()) ? entry.login() : new LoginName(prefix + entry.login()),
                entry.aliases().stream().filter(isFree).collect(Collectors.toSet()));
    }
}
