package io.culver.node.feature.hold;

import io.culver.accounts.directory.AccountDeletion;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.owner.CallOrigin;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.Origin;
import io.culver.node.admin.listing.People;
import io.culver.node.feature.hold.store.HoldStore;
import io.culver.node.feature.hold.store.Matter;
import io.culver.node.feature.hold.store.MatterAction;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records in its matters who an account is, and that it was deleted, undeleted or renamed. That
 * never fails the change, as it would reveal the hold: {@link #compare} adds what was lost.
 */
record AccountChanges(HoldStore store, AccountLog logs, AccountDirectory directory)
        implements AccountDeletion.Watcher {
    private static final Logger log = LoggerFactory.getLogger(AccountChanges.class);

    @Override
    public void beforeClosing(AccountId account) {
        inEachMatter(account, it -> record(it, account, true));
        inEachMatter(account, it -> noteNames(it, account));
    }

    @Override
    public void beforeOpening(AccountId account) {
        inEachMatter(account, it -> record(it, account, false));
    }

    private void record(Matter matter, AccountId account, boolean closes) {
        boolean isRepeated = logs.head(account).filter(it -> it.isClosed() == closes).isPresent();
        if (!isRepeated) {
            var kind =
                    closes
                            ? MatterAction.Kind.ACCOUNT_DELETED
                            : MatterAction.Kind.ACCOUNT_UNDELETED;
            MatterAction action = MatterAction.of(store.clock().instant(), kind, List.of(account));
            Optional<LoginName> by =
                    CallOrigin.current() instanceof Origin.Operator it ? it.by() : Optional.empty();
            store.actions(matter).add(by.map(name -> action.doneBy(name.value())).orElse(action));
        }
    }

    /**
     * Keeps the names that an account has lost. Its new one saves later commands a scan of the
     * directory.
     */
    void renamed(DirectoryEntry before, DirectoryEntry after) {
        Set<LoginName> names = new HashSet<>(before.names());
        names.addAll(after.names());
        UnaryOperator<HoldStore.Member> change =
                it -> it.named(after.login()).knownAs(names, Optional.empty());
        inEachMatter(after.account(), it -> store.changeMember(it, after.account(), change));
    }

    /**
     * Records who an account is as a hold begins. An earlier deletion is not part of the matter.
     */
    void placed(Matter matter, AccountId account) {
        noteNames(matter, account);
        if (isDeleted(account) && actionsOf(matter, account).isEmpty()) {
            store.changeMember(matter, account, it -> it.compared(true));
        }
    }

    /** An erasure removes the name of the person. */
    private void noteNames(Matter matter, AccountId account) {
        Optional<String> person = People.nameIn(store.registry(), account);
        store.changeMember(matter, account, it -> it.knownAs(names(account, it.login()), person));
    }

    private Set<LoginName> names(AccountId account, LoginName login) {
        return directory
                .findQuickly(login)
                .filter(it -> it.account().equals(account))
                .or(() -> directory.findDeletion(account).map(Deletion::entry))
                .map(DirectoryEntry::names)
                .orElse(Set.of());
    }

    /** Records the account's names, and a deletion or undeletion whose action was lost. */
    void compare(Matter matter, AccountId account) {
        noteNames(matter, account);
        boolean isDeleted = isDeleted(account);
        if (store.members(matter)
                .findIfSound(account.toString())
                .filter(it -> it.deleted() != isDeleted)
                .isEmpty()) {
            return;
        }
        var kind =
                isDeleted ? MatterAction.Kind.ACCOUNT_DELETED : MatterAction.Kind.ACCOUNT_UNDELETED;
        List<MatterAction.Kind> recorded = actionsOf(matter, account);
        if (recorded.isEmpty() || recorded.getLast() != kind) {
            store.actions(matter)
                    .add(MatterAction.of(store.clock().instant(), kind, List.of(account)));
        }
        store.changeMember(matter, account, it -> it.compared(isDeleted));
    }

    private boolean isDeleted(AccountId account) {
        return logs.head(account).map(Head::isClosed).orElse(true);
    }

    /** Its deletions and undeletions. */
    private List<MatterAction.Kind> actionsOf(Matter matter, AccountId account) {
        return store.actions(matter).all().stream()
                .filter(it -> it.accounts().contains(account.toString()))
                .map(MatterAction::kind)
                .filter(it ->
                        it == MatterAction.Kind.ACCOUNT_DELETED
                                || it == MatterAction.Kind.ACCOUNT_UNDELETED)
                .toList();
    }

    private void inEachMatter(AccountId account, Consumer<Matter> work) {
        try {
            store.holdsOf(account).forEach(it -> store.matters().of(it).ifPresent(work));
        } catch (MailException failure) {
            log.atDebug()
                    .setCause(failure)
                    .log("Change of an account was not recorded; it is made anyway");
        }
    }
}
