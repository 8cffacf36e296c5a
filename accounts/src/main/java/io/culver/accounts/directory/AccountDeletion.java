package io.culver.accounts.directory;

import static java.util.Comparator.comparing;

import io.culver.accounts.intent.Claim;
import io.culver.accounts.intent.Intents;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.Intent;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Deletes accounts, and restores them within their retention. The directory decides: an account
 * that has its name is not deleted, whatever its log and the records of deletions say.
 */
public final class AccountDeletion {
    private static final Duration LEAST_UNDO_TIME = Duration.ofMinutes(1);

    private final AccountStore store;
    private final AccountDirectory directory;
    private final AccountNames names;
    private final DeletedNames deletedNames;
    private final Groups groups;
    private final MailLifecycle mail;
    private final AccessChange.Listener listener;
    private final Clock clock;
    private final Intents intents;
    private final List<Eraser> erasers = new CopyOnWriteArrayList<>();

    private final List<Watcher> watchers = new CopyOnWriteArrayList<>();
    private volatile Consumer<Deletion> reopening = _ -> {};
    private volatile Function<AccountId, Optional<Instant>> givenUpTimes = _ -> Optional.empty();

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
            AccountStore store,
            MailLifecycle mail,
            AccessChange.Listener listener,
            Intents intents,
            Clock clock) {
        this.store = store;
        this.directory = store.directory();
        this.names = new AccountNames(store);
        this.deletedNames = new DeletedNames(store);
        this.groups = new Groups(store);
        this.mail = mail;
        this.listener = listener;
        this.clock = clock;
        this.intents = intents;
        intents.finishBy(Intent.Kind.DELETE, it -> finishDelete(it.intent()));
        intents.finishBy(Intent.Kind.DELETE_FOR_GOOD, it -> finishDelete(it.intent()));
        intents.finishBy(
                Intent.Kind.UNDELETE, it -> names.find(it.intent()).ifPresent(this::reopen));
    }

    public FormerAccounts former() {
        return new FormerAccounts(store.registry());
    }

    public EndedNames ended() {
        return new EndedNames(store.registry(), clock);
    }

    /**
     * Sets what runs once an undeleted account is open, and before others find its shares. It may
     * be repeated.
     */
    public void onReopening(Consumer<Deletion> step) {
        reopening = step;
    }

    /** Sets what finds the time of a deletion that an interrupted arrival has given up. */
    public void findGivenUpBy(Function<AccountId, Optional<Instant>> times) {
        givenUpTimes = times;
    }

    /** The time from which the rest of a deleted account is retained. */
    public Instant retainedFrom(Deletion deletion) {
        return deletion.isGivenUp()
                ? givenUpTimes.apply(deletion.entry().account()).orElse(deletion.time())
                : deletion.time();
    }

    public void add(Watcher watcher) {
        watchers.add(watcher);
    }

    public void add(Eraser eraser) {
        erasers.add(eraser);
    }

    /**
     * Removes an account's names and closes it. Its mail is kept for the retention period, but
     * without a search index. Fails with {@code NO_SUCH_ACCOUNT}; {@code INVALID} for an alias.
     */
    public void delete(LoginName login) {
        delete(login, Intent.Kind.DELETE, _ -> {});
    }

    /**
     * Deletes an account for good, with its mail and credentials. The rest, such as the names of
     * its mailboxes, follows in the next round that sweeps accounts an hour later or more. So does
     * the mail after an interruption. Fails as {@link #delete(LoginName)}.
     */
    public void deleteNow(LoginName login) {
        delete(login, Intent.Kind.DELETE_FOR_GOOD, this::eraseWithMail);
    }

    private void eraseWithMail(DirectoryEntry entry) {
        if (mail.deleteContents(entry.account())) {
            store.logins().delete(entry.account());
        }
        eraseReadable(entry);
    }

    /**
     * As {@link #deleteNow} for all that users and administrators see, but leaves mail and logins
     * to sweeping.
     */
    public void deleteAtNextSweep(LoginName login) {
        delete(login, Intent.Kind.DELETE_FOR_GOOD, this::eraseReadable);
    }

    private void erase(DirectoryEntry entry) {
        store.credentials().deleteAll(entry.account());
        erasers.forEach(it -> it.erase(entry));
    }

    /** What waits for a key is left to {@link #forget}, which repeats the step. */
    private void eraseReadable(DirectoryEntry entry) {
        Cause.MISSING_KEY.skips(() -> erase(entry));
    }

    private void delete(LoginName login, Intent.Kind kind, Consumer<DirectoryEntry> erasure) {
        DirectoryEntry found = toDelete(login);
        AccountId account = found.account();
        intents.run(
                kind,
                account,
                List.of(found.login()),
                _ -> {
                    DirectoryEntry entry = toDelete(login);

                    deletedNames.add(AccountNames.requireOf(account, entry));
                    if (!directory.delete(login, timeOf(kind, account))) {
                        throw MailException.noSuchAccount();
                    }
                    close(account);
                    erasure.accept(entry);
                });
    }

    private Instant timeOf(Intent.Kind kind, AccountId account) {
        return kind == Intent.Kind.DELETE ? clock.instant() : mail.removedSoon(account);
    }

    /**
     * To be called before "no such account" answers a delete: its caller takes that to mean that an
     * earlier one is done.
     */
    public void awaitEarlier(LoginName login) {
        if (deletedNames.contains(login)) {
            directory
                    .findDeletions(List.of(login))
                    .forEach(it -> intents.find(it.entry().account()).ifPresent(intents::await));
        }
    }

    private DirectoryEntry toDelete(LoginName login) {
        DirectoryEntry entry = names.entry(login);
        // If two accounts had the two spellings, a repeated command must not delete the second.
        boolean isOtherSpelling =
                login.spellings().indexOf(entry.login()) > 0 && !deletedNames.contains(login);
        if (!entry.login().equals(login) && !isOtherSpelling) {
            throw new MailException(
                    MailError.INVALID, "This is another name of the account " + entry.login());
        }
        return entry;
    }

    /**
     * The shares go before the log is closed, as only an open one lists them. Without its key their
     * records stay, and the guests' lists skip the closed account.
     */
    private void close(AccountId account) {
        listener.changed(account, AccessChange.DELETED);
        Optional<List<AccountId>> guests =
                Cause.MISSING_KEY.otherwise(
                        () -> Optional.of(mail.shares(account).users()), Optional.empty());
        directory
                .findDeletion(account)
                .filter(it ->
                        !guests.equals(Optional.of(List.of())) || !it.entry().aliases().isEmpty())
                .filter(this::isRestorable)
                .ifPresent(ended()::noteTimeOf);
        guests.orElse(List.of()).forEach(it -> store.sharing().delete(it, account));
        watchers.forEach(it -> it.beforeClosing(account));
        mail.close(account);
        mail.deleteIndex(account);
    }

    private void finishDelete(Intent intent) {
        AccountId account = intent.account();
        Optional<Deletion> deletion = directory.findDeletion(account);
        if (deletion.isEmpty()) {
            return;
        }
        // Cassandra gets the record first. The removal of the name may still be on its way, so it
        // is completed: without the record, it would leave an account that nobody finds.
        names.find(intent)
                .ifPresent(it -> directory.delete(it.login(), timeOf(intent.kind(), account)));
        if (named(deletion.get()).isPresent()) {
            return; // the intent is outdated
        }
        close(account);
        if (intent.kind() == Intent.Kind.DELETE_FOR_GOOD) {
            directory
                    .findDeletion(account)
                    .filter(it -> !isRestorable(it))
                    .ifPresent(it -> eraseReadable(it.entry()));
        }
    }

    private Optional<DirectoryEntry> named(Deletion deletion) {
        return names.find(deletion.entry().account(), deletion.entry().names());
    }

    /**
     * The account, if it has a name in spite of this record. Versions before 0.6 left such records
     * when they were interrupted, and may have renamed the account since. Only then all accounts
     * are read.
     */
    public Optional<DirectoryEntry> findLive(Deletion deletion) {
        AccountId account = deletion.entry().account();
        return named(deletion).or(() -> isOpen(account) ? names.search(account) : Optional.empty());
    }

    /** Whether the account's mail exists and is not closed. */
    public boolean isOpen(AccountId account) {
        return !mail.existing(List.of(account)).isEmpty();
    }

    /**
     * Restores the account that was last deleted under this name, with its password, all its mail,
     * and those aliases that no other account has. Can be repeated after a failure. Fails with
     * {@code NO_SUCH_ACCOUNT} if there is none within the retention period; {@code ALREADY_EXISTS}
     * if another account has the name.
     *
     * @param allowed returns the entry with the aliases that may be restored, or refuses
     */
    public void undelete(LoginName login, UnaryOperator<DirectoryEntry> allowed) {
        Optional<DirectoryEntry> halfDeleted = directory.find(login).filter(this::isHalfDeleted);
        if (halfDeleted.isPresent()) {
            undelete(allowed.apply(halfDeleted.get()), UnaryOperator.identity());
            return;
        }
        DirectoryEntry found = lastDeleted(login).orElseThrow(MailException::noSuchAccount);
        undelete(allowed.apply(found), allowed);
    }

    /**
     * Whether a delete or an undelete of this account, which has its name, has not come to its end.
     */
    public boolean isHalfDeleted(DirectoryEntry entry) {
        return mail.isClosed(entry.account())
                || directory.findDeletion(entry.account()).isPresent();
    }

    /** The same for a record that the caller has found. */
    public void undelete(Deletion deletion) {
        if (!isRestorable(deletion)) {
            throw MailException.noSuchAccount();
        }
        undelete(deletion.entry(), UnaryOperator.identity());
    }

    private void undelete(DirectoryEntry found, UnaryOperator<DirectoryEntry> allowed) {
        AccountId account = found.account();
        intents.run(
                Intent.Kind.UNDELETE,
                account,
                List.of(found.login()),
                claim ->
                        reopen(
                                names.find(claim.intent())
                                        .orElseGet(() -> addNames(account, allowed))));
    }

    private DirectoryEntry addNames(AccountId account, UnaryOperator<DirectoryEntry> allowed) {
        Deletion deletion =
                directory
                        .findDeletion(account)
                        .filter(it -> isRestorable(it) && hasLog(account) && findLive(it).isEmpty())
                        .orElseThrow(MailException::noSuchAccount);
        mail.requireKey(account); // a name beside a closed log would bounce mail
        DirectoryEntry entry = allowed.apply(ended().remainderOf(deletion));
        boolean isBack =
                directory.add(entry)
                        || directory.add(entry.with(entry.login(), freeAliases(entry)))
                        || names.isOf(entry.login(), entry.account());
        if (!isBack) {
            throw AccountNames.taken();
        }
        return entry;
    }

    /** An interrupted erasure may have removed it, and with it the account's own retention. */
    private boolean hasLog(AccountId account) {
        return mail.isClosed(account) || isOpen(account);
    }

    private void reopen(DirectoryEntry entry) {
        watchers.forEach(it -> it.beforeOpening(entry.account()));
        mail.open(entry.account());
        directory.findDeletion(entry.account()).ifPresent(reopening);
        keep(entry);
    }

    private void keep(DirectoryEntry entry) {
        mail.shares(entry.account()).recordIn(store.sharing(), entry.account(), entry.login());
        former().remove(entry.account());
        ended().forgetTimeOf(entry.account());
        directory.forgetDeletion(entry.account());
    }

    private Set<LoginName> freeAliases(DirectoryEntry entry) {
        return entry.aliases().stream()
                .filter(alias -> directory.find(alias).isEmpty())
                .collect(Collectors.toSet());
    }

    private Optional<DirectoryEntry> lastDeleted(LoginName login) {
        List<LoginName> spellings = login.spellings();
        return directory.findDeletions(spellings).stream()
                .filter(it -> spellings.contains(it.entry().login()) && isRestorable(it))
                .max(
                        comparing((Deletion it) -> it.entry().login().equals(login))
                                .thenComparing(Deletion::time))
                .map(Deletion::entry);
    }

    /** Whether the account's retention would leave some time to undo a deletion now. */
    public boolean canBeUndone(DirectoryEntry entry) {
        return mail.isWithinRetention(entry.account(), clock.instant().minus(LEAST_UNDO_TIME));
    }

    /** Whether the account can still be undeleted. */
    public boolean isRestorable(Deletion deletion) {
        return !deletion.isErased()
                && mail.isWithinRetention(deletion.entry().account(), deletion.time());
    }

    /**
     * Removes the data of a deleted account.
     *
     * @param isWanted whether the record, which is read anew, still asks for that
     * @param work renews the claim between its steps, and calls {@link #forget} or {@link #hide} at
     *     its end
     */
    public record Removal(Predicate<Deletion> isWanted, BiConsumer<Deletion, Progress> work) {}

    /** For a restore: see {@link Intents#forgetPositions}. */
    public static void forgetPositions(AccountStore store, Clock clock, RandomGenerator random) {
        new Intents(store.registry(), clock, random).forgetPositions();
    }

    /** What a removal may do with its claim. */
    public static final class Progress {
        private final Claim claim;

        private Progress(Claim claim) {
            this.claim = claim;
        }

        public static Progress of(Claim claim) {
            return new Progress(claim);
        }

        /** As {@link Intent#removedFrom}. */
        public long removedFrom() {
            return claim.intent().removedFrom();
        }

        public void noteRemovedFrom(long email) {
            claim.noteRemovedFrom(email);
        }

        public void renewIfDue() {
            claim.renewIfDue();
        }
    }

    /**
     * Runs a removal as the account's only operation. Of a live account, it only deletes the
     * record.
     */
    public void remove(AccountId account, Removal removal) {
        intents.run(Intent.Kind.ERASURE, account, List.of(), it -> removeUnder(it, removal));
    }

    /** Sets what continues interrupted removals. */
    public void finishRemovalsBy(Removal removal) {
        intents.finishBy(Intent.Kind.ERASURE, it -> removeUnder(it, removal));
    }

    private void removeUnder(Claim claim, Removal removal) {
        AccountId account = claim.intent().account();
        Optional<Deletion> deletion =
                directory
                        .findDeletion(account)
                        .filter(it -> removal.isWanted.test(it) || !hasLog(account));
        if (deletion.isEmpty()) {
            return;
        }
        Optional<DirectoryEntry> live = findLive(deletion.get());
        if (live.isPresent()) {
            keep(live.get());
        } else {
            removal.work.accept(deletion.get(), Progress.of(claim));
        }
    }

    /**
     * Deletes all that is left of an account whose mail is removed. The record of its deletion goes
     * last, so that an interrupted call is repeated.
     */
    public void forget(DirectoryEntry entry) {
        AccountId account = entry.account();
        detach(entry, Runnable::run);
        store.logins().delete(account);
        erasers.forEach(it -> it.forget(account));
        directory.forgetDeletion(account);
    }

    /**
     * Instead of {@link #forget} under legal hold: deletes all that others could see, and keeps the
     * history of logins.
     */
    public void hide(DirectoryEntry entry) {
        detach(entry, Cause.MISSING_KEY::skips);
        directory.putDeletion(Deletion.erased(entry));
    }

    private void detach(DirectoryEntry entry, Consumer<Runnable> step) {
        AccountId account = entry.account();
        step.accept(() -> erase(entry));
        erasers.forEach(it -> step.accept(() -> it.detach(account)));
        store.sharing().deleteAll(account);
        groups.removeFromAll(account);
    }
}
