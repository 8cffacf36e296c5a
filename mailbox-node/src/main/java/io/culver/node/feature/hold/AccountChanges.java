package io.culver.node.feature.hold;

import io.culver.accounts.directory.AccountDeletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.owner.CallOrigin;
import io.culver.mailbox.store.AccountLog;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.Origin;
import io.culver.node.feature.hold.store.HoldStore;
import io.culver.node.feature.hold.store.Matter;
import io.culver.node.feature.hold.store.MatterAction;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records in its matters that an account was deleted, undeleted or renamed. Never fails, as that
 * would reveal the hold.
 */
record AccountChanges(HoldStore store, AccountLog logs) implements AccountDeletion.Watcher {
    private static final Logger log = LoggerFactory.getLogger(AccountChanges.class);

    @Override
    public void beforeClosing(AccountId account) {
        inEachMatter(account, it -> record(it, account, true));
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

    /** This saves later commands a scan of the directory. */
    void renamed(DirectoryEntry before, DirectoryEntry after) {
        if (!before.login().equals(after.login())) {
            inEachMatter(after.account(), it -> rename(it, after));
        }
    }

    private void rename(Matter matter, DirectoryEntry entry) {
        store.changeMember(
                matter, entry.account(), it -> new HoldStore.Member(entry.login(), it.oversized()));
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
