package io.culver.accounts.directory;

import static java.util.Comparator.comparing;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Deletes accounts, and restores them within their retention. */
public final class AccountDeletion {
    private final AccountStore store;
    private final AccountDirectory directory;
    private final AccountNames names;
    private final DeletedNames deletedNames;
    private final Groups groups;
    private final MailLifecycle mail;
    private final AccessChange.Listener listener;
    private final Clock clock;
    private final List<Eraser> erasers = new CopyOnWriteArrayList<>();

    private final List<Watcher> watchers = new CopyOnWriteArrayList<>();

    /**
     * Is called while an account's mail is still open, or still closed. Each call can be repeated.
     */
    public interface Watcher {
        void beforeClosing(AccountId account);

        void beforeOpening(AccountId account);
    }

    /** Deletes further data of an account that cannot be restored. Each call can be repeated. */
    public interface Eraser {
        /** Is called when the mail is gone, or when only a legal hold keeps it. */
        void erase(DirectoryEntry account);

        /** Is called when the log is gone, too, or when only a legal hold keeps it. */
        default void detach(AccountId account) {}

        /** Is called last, and only when the log is gone. */
        void forget(AccountId account);
    }

    public AccountDeletion(
            AccountStore store, MailLifecycle mail, AccessChange.Listener listener, Clock clock) {
        this.store = store;
        this.directory = store.directory();
        this.names = new AccountNames(directory);
        this.deletedNames = new DeletedNames(store);
        this.groups = new Groups(store);
        this.mail = mail;
        this.listener = listener;
        this.clock = clock;
    }

    public void add(Watcher watcher) {
        watchers.add(watcher);
    }

    public void add(Eraser eraser) {
        erasers.add(eraser);
    }

    /**
     * Closes an account and removes its names. Its mail is kept for the retention period, but
     * without a search index. After a failure the account may be unusable already; then the call
     * can be repeated. Fails with {@code NO_SUCH_ACCOUNT}; {@code INVALID} for an alias.
     */
    public void delete(LoginName login) {
        var _ = delete(login, clock.instant());
    }

    /**
     * Deletes an account for good, with its mail and credentials. The rest, such as the names of
     * its mailboxes, follows in the next round that sweeps accounts an hour later or more; that
     * also completes an interrupted call. Fails as {@link #delete(LoginName)}.
     */
    public void deleteNow(LoginName login) {
        DirectoryEntry entry = delete(login, mail.removedSoon(names.entry(login).account()));
        if (mail.deleteContents(entry.account())) {
            store.logins().delete(entry.account());
        }
        erase(entry);
    }

    /**
     * As {@link #deleteNow} for all that users and administrators see, but leaves mail and logins
     * to sweeping.
     */
    public void deleteAtNextSweep(LoginName login) {
        erase(delete(login, mail.removedSoon(names.entry(login).account())));
    }

    private void erase(DirectoryEntry entry) {
        store.credentials().deleteAll(entry.account());
        erasers.forEach(it -> it.erase(entry));
    }

    private DirectoryEntry delete(LoginName login, Instant time) {
        DirectoryEntry entry = names.entry(login);
        // If two accounts had the two spellings, a repeated command must not delete the second.
        boolean isOtherSpelling =
                login.spellings().indexOf(entry.login()) > 0 && !deletedNames.contains(login);
        if (!entry.login().equals(login) && !isOtherSpelling) {
            throw new MailException(
                    MailError.INVALID, "This is another name of the account " + entry.login());
        }
        AccountId account = entry.account();
        List<AccountId> users = mail.shares(account).users();
        deletedNames.add(entry);
        watchers.forEach(it -> it.beforeClosing(account));
        mail.close(account);
        listener.changed(account, AccessChange.DELETED);
        if (!directory.delete(login, time)) {
            throw AccountNames.unknown();
        }
        mail.deleteIndex(account);
        users.forEach(it -> store.sharing().delete(it, account));
        return entry;
    }

    /**
     * Restores the account that was last deleted under this name, with its password, all its mail,
     * and those aliases that no other account has. Can be repeated after a failure. Fails with
     * {@code NO_SUCH_ACCOUNT} if there is none within the retention period; {@code ALREADY_EXISTS}
     * if another account has the name.
     */
    public void undelete(LoginName login) {
        undelete(login, UnaryOperator.identity());
    }

    /**
     * As {@link #undelete(LoginName)}.
     *
     * @param allowed returns the entry with the aliases that may be restored, or refuses
     */
    public void undelete(LoginName login, UnaryOperator<DirectoryEntry> allowed) {
        undelete(allowed.apply(lastDeleted(login).orElseThrow(AccountNames::unknown)));
    }

    /** The same for a record that the caller has found. */
    public void undelete(Deletion deletion) {
        if (!isRestorable(deletion)) {
            throw AccountNames.unknown();
        }
        undelete(deletion.entry());
    }

    private void undelete(DirectoryEntry entry) {
        boolean isBack =
                directory.add(entry)
                        || directory.add(entry.with(entry.login(), freeAliases(entry)))
                        || names.isOf(entry.login(), entry.account());
        if (!isBack) {
            throw AccountNames.taken();
        }
        watchers.forEach(it -> it.beforeOpening(entry.account()));
        mail.open(entry.account());
        mail.shares(entry.account()).recordIn(store.sharing(), entry.account(), entry.login());
        directory.forgetDeletion(entry.account());
    }

    private Set<LoginName> freeAliases(DirectoryEntry entry) {
        return entry.aliases().stream()
                .filter(alias -> directory.find(alias).isEmpty())
                .collect(Collectors.toSet());
    }

    private Optional<DirectoryEntry> lastDeleted(LoginName login) {
        List<LoginName> spellings = login.spellings();
        List<Deletion> deletions = new ArrayList<>();
        directory.forEachDeletion(it -> {
            if (spellings.contains(it.entry().login()) && isRestorable(it)) {
                deletions.add(it);
            }
        });
        return deletions.stream()
                .max(
                        comparing((Deletion it) -> it.entry().login().equals(login))
                                .thenComparing(Deletion::time))
                .map(Deletion::entry);
    }

    /** Whether the account can still be undeleted. */
    public boolean isRestorable(Deletion deletion) {
        return !deletion.isErased()
                && mail.isWithinRetention(deletion.entry().account(), deletion.time());
    }

    /**
     * Deletes all that is left of an account whose mail is removed. The record of its deletion goes
     * last, so that an interrupted call is repeated.
     */
    public void forget(DirectoryEntry entry) {
        AccountId account = entry.account();
        detach(entry);
        store.logins().delete(account);
        erasers.forEach(it -> it.forget(account));
        directory.forgetDeletion(account);
    }

    /**
     * Instead of {@link #forget} under legal hold: deletes all that others could see, and keeps the
     * history of logins.
     */
    public void hide(DirectoryEntry entry) {
        detach(entry);
        directory.putDeletion(Deletion.erased(entry));
    }

    private void detach(DirectoryEntry entry) {
        AccountId account = entry.account();
        erase(entry);
        erasers.forEach(it -> it.detach(account));
        store.sharing().deleteAll(account);
        groups.removeFromAll(account);
    }
}
