package io.culver.mailbox.directory;

import static java.util.Comparator.comparing;

import io.culver.mailbox.directory.Passwords.Urgency;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.store.AccountDirectory;
import io.culver.mailbox.store.Deletion;
import io.culver.mailbox.store.DirectoryEntry;
import io.culver.mailbox.store.PasswordHash;
import io.culver.mailbox.store.SharingRecords;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.StoredLogins;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.NewAccount;
import io.culver.model.NewAccount.Credential;
import io.culver.model.OpId;
import io.culver.model.Quota;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.model.Secret;
import io.culver.model.SpecialUse;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** Creates, changes and deletes accounts, for the operator's commands. */
public final class Accounts {
    private static final List<SpecialUse> USUAL =
            List.of(
                    SpecialUse.ARCHIVE,
                    SpecialUse.DRAFTS,
                    SpecialUse.JUNK,
                    SpecialUse.SENT,
                    SpecialUse.TRASH);

    /** So that no time overflows. */
    private static final Duration RETENTION_MAX = Duration.ofDays(36_500);

    private final Store store;
    private final AccountDirectory directory;
    private final AccountNames names;
    private final DeletedNames deletedNames;
    private final Groups groups;
    private final AccountOwners owners;
    private final Passwords passwords;
    private final Consumer<AccountId> indexCopies;
    private final Clock clock;
    private final RandomGenerator random;
    private final List<AccessChange.Listener> listeners = new CopyOnWriteArrayList<>();
    private final List<BiConsumer<DirectoryEntry, Secret>> passwordListeners =
            new CopyOnWriteArrayList<>();

    /**
     * Manages the accounts of this store.
     *
     * @param indexCopies deletes the copy of an account's search index
     */
    public Accounts(
            Store store,
            AccountOwners owners,
            Passwords passwords,
            Consumer<AccountId> indexCopies,
            Clock clock,
            RandomGenerator random) {
        this.store = store;
        this.directory = store.directory();
        this.names = new AccountNames(directory);
        this.deletedNames = new DeletedNames(store);
        this.groups = new Groups(store);
        this.owners = owners;
        this.passwords = passwords;
        this.indexCopies = indexCopies;
        this.clock = clock;
        this.random = random;
    }

    /** The names of these accounts. */
    public AccountNames names() {
        return names;
    }

    /** The groups that users are in. */
    Groups groups() {
        return groups;
    }

    /** Notifies a listener of changes that this node makes from now on. */
    public void onAccessChange(AccessChange.Listener listener) {
        listeners.add(listener);
    }

    /** Passes on new passwords that this node sets from now on, each with its account. */
    public void onNewPassword(BiConsumer<DirectoryEntry, Secret> listener) {
        passwordListeners.add(listener);
    }

    private void announce(DirectoryEntry entry, Credential credential) {
        if (credential instanceof Credential.Password(var password)) {
            passwordListeners.forEach(it -> it.accept(entry, password));
        }
    }

    private void announce(AccountId account, AccessChange change) {
        listeners.forEach(it -> it.changed(account, change));
    }

    /**
     * Creates an account with an INBOX and the usual mailboxes. The login name is added last, so
     * that every account that can be opened is complete. Fails with {@code ALREADY_EXISTS}; {@code
     * INVALID} for a password that is empty or too long, or a name that {@link NewNames} refuses.
     */
    public AccountId add(LoginName login, Secret password) {
        if (directory.find(login).isPresent()) {
            throw AccountNames.taken();
        }
        NewNames.checkLogin(login);
        var entry = new DirectoryEntry(login, new AccountId(newId()), passwords.hash(password));
        if (!create(entry, Map.of())) {
            throw AccountNames.taken();
        }
        passwords.remember(entry, password);
        announce(entry, new Credential.Password(password));
        return entry.account();
    }

    /**
     * Creates an account of another system, as {@link #add(LoginName, Secret)}. Returns false if
     * the login name exists with the same password. If a hash is given and the stored one is
     * Culver's own, they cannot be compared and count as the same. Fails with {@code
     * ALREADY_EXISTS} if the login name has another password, or an alias is taken; {@code LIMIT}
     * for too many aliases; {@code INVALID} for a password or hash that cannot be used.
     */
    public boolean add(NewAccount account) {
        Credential credential = HashSchemes.unwrap(account.credential());
        Optional<DirectoryEntry> known = directory.find(account.login());
        if (known.isEmpty()) {
            DirectoryEntry entry = newEntry(account, credential);
            if (create(entry, account.quota())) {
                announce(entry, credential);
                return true;
            }
            known = directory.find(account.login());
        }
        DirectoryEntry existing = known.orElseThrow(AccountNames::taken);
        if (!passwords.isSame(existing.hash(), credential)) {
            throw new MailException(
                    MailError.ALREADY_EXISTS,
                    "The login name is taken, with %s password; account password --from sets it"
                            .formatted(existing.hasPassword() ? "another" : "no"));
        }
        return false;
    }

    /** Returns the entry of this login name; creates an account without a password if it is new. */
    DirectoryEntry findOrAdd(LoginName login) {
        Optional<DirectoryEntry> known = directory.find(login);
        if (known.isPresent()) {
            return known.get();
        }
        NewNames.checkLogin(login);
        var entry = new DirectoryEntry(login, new AccountId(newId()), PasswordHash.NONE);
        return create(entry, Map.of())
                ? entry
                : directory.find(login).orElseThrow(MailboxLimit.LOST_RACES::refusal);
    }

    private DirectoryEntry newEntry(NewAccount account, Credential credential) {
        NewNames.checkLogin(account.login());
        account.aliases().forEach(NewNames::checkVisible);
        AccountNames.checkAliases(account.aliases());
        for (LoginName alias : account.aliases()) {
            if (directory.find(alias).isPresent()) {
                throw new MailException(
                        MailError.ALREADY_EXISTS, "Another account has the name " + alias);
            }
        }
        PasswordHash hash = passwords.hash(credential, Urgency.BULK);
        Set<LoginName> aliases = new HashSet<>(account.aliases());
        aliases.remove(account.login());
        return new DirectoryEntry(account.login(), new AccountId(newId()), hash, aliases, false);
    }

    /**
     * Returns false, and deletes the new account's data, if one of its names was taken meanwhile.
     */
    private boolean create(DirectoryEntry entry, Map<QuotaResource, QuotaSetting> quota) {
        AccountId account = entry.account();
        store.accountLog().create(account);
        createMailboxes(owners.owner(account), quota);
        // After a retry, the store may find the entry that this call has added.
        if (directory.add(entry) || isAdded(entry)) {
            return true;
        }
        owners.close(account);
        owners.remove(account, () -> {});
        return false;
    }

    private boolean isAdded(DirectoryEntry entry) {
        return directory
                .find(entry.login())
                .filter(it -> it.account().equals(entry.account()))
                .isPresent();
    }

    private static void createMailboxes(
            AccountOwner owner, Map<QuotaResource, QuotaSetting> quota) {
        List<Request> requests = new ArrayList<>();
        add(requests, MailboxName.INBOX, Optional.empty());
        for (SpecialUse use : USUAL) {
            // The mailbox Sent has the use \Sent, and so on. RFC 6154 §2
            add(requests, new MailboxName(use.attribute().substring(1)), Optional.of(use));
        }
        if (!quota.isEmpty()) {
            requests.add(new Request.SetQuota(quota));
        }
        owner.executeAll(requests);
    }

    private static void add(List<Request> requests, MailboxName name, Optional<SpecialUse> use) {
        requests.add(new Request.CreateMailbox(name, use));
        requests.add(new Request.Subscribe(name));
    }

    private UUID newId() {
        return new UUID(random.nextLong(), random.nextLong());
    }

    /**
     * Changes the password, for the next login on every node. Fails with {@code NO_SUCH_ACCOUNT};
     * {@code INVALID}.
     */
    public void setPassword(LoginName login, Secret password) {
        setPassword(login, new Credential.Password(password));
    }

    /** As {@link #setPassword(LoginName, Secret)}, also by the hash of another system. */
    public void setPassword(LoginName login, Credential given) {
        Credential credential = HashSchemes.unwrap(given);
        PasswordHash hash = passwords.hash(credential, Urgency.SINGLE);
        announce(names.change(login, entry -> entry.with(hash)), AccessChange.PASSWORD);
        directory.find(login).ifPresent(entry -> announce(entry, credential));
    }

    /**
     * Renames an account as {@link AccountNames#rename} does. Users find what it shares with them
     * below its new name.
     */
    public void rename(LoginName login, LoginName next, boolean keepsOld) {
        AccountId account = find(login);
        Optional<AccountState> state = state(account);
        names.rename(login, next, keepsOld);
        state.ifPresent(it -> recordSharing(store.sharing(), it, account, next));
        groups.rename(account, next);
    }

    /** Records for all users with whom an account shares mailboxes that it does. */
    public static void recordSharing(
            SharingRecords records, AccountState state, AccountId account, LoginName login) {
        var owner = new SharingRecords.Owner(account, login, state.isSharedAccount());
        sharedWith(state).forEach(user -> records.put(user, owner));
    }

    /** The users under whose ids {@link SharingRecords} must name this account. */
    public static List<AccountId> sharedWith(AccountState account) {
        return account.mailboxes().stream()
                .flatMap(it -> it.acl().entries().stream())
                .map(it -> SharingRecords.user(it.identifier()))
                .distinct()
                .toList();
    }

    /**
     * Refuses all logins to an account from now on, or accepts them again. Its mail is kept. Fails
     * with {@code NO_SUCH_ACCOUNT}.
     */
    public void setDisabled(LoginName login, boolean isDisabled) {
        AccountId account = names.change(login, entry -> entry.withDisabled(isDisabled));
        if (isDisabled) {
            announce(account, AccessChange.DISABLED);
        }
    }

    /**
     * Changes quota settings; resources that are not named keep theirs. Fails with {@code
     * NO_SUCH_ACCOUNT}.
     */
    public void setQuota(LoginName login, Map<QuotaResource, QuotaSetting> settings) {
        var _ =
                owners.owner(find(login))
                        .execute(new OpId(newId()), new Request.SetQuota(settings));
    }

    /**
     * Sets how long the past of an account is kept, as {@link AccountOwners#setRetention} does.
     * Fails with {@code NO_SUCH_ACCOUNT}; {@code INVALID} if the period is too long.
     */
    public void setRetention(LoginName login, Optional<Duration> period) {
        if (period.filter(it -> it.isNegative() || it.compareTo(RETENTION_MAX) > 0).isPresent()) {
            throw new MailException(
                    MailError.INVALID,
                    "The retention can be at most %d days".formatted(RETENTION_MAX.toDays()));
        }
        owners.setRetention(find(login), period);
    }

    /** How long the past of this account is kept. */
    public Duration retention(AccountId account) {
        return owners.retention(account);
    }

    /**
     * Gives all mailboxes a new UIDVALIDITY, so that clients load them anew. Fails with {@code
     * NO_SUCH_ACCOUNT}.
     */
    public void renewUidValidity(LoginName login) {
        var _ =
                owners.owner(find(login))
                        .execute(new OpId(newId()), new Request.RenewUidValidity());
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
        AccountId account = delete(login, owners.removedSoon(find(login)));
        owners.removeContents(account);
        store.credentials().deleteAll(account);
        store.logins().delete(account);
    }

    private AccountId delete(LoginName login, Instant time) {
        DirectoryEntry entry = names.entry(login);
        // If two accounts had the two spellings, a repeated command must not delete the second.
        boolean isOtherSpelling =
                login.spellings().indexOf(entry.login()) > 0 && !deletedNames.contains(login);
        if (!entry.login().equals(login) && !isOtherSpelling) {
            throw new MailException(
                    MailError.INVALID, "This is another name of the account " + entry.login());
        }
        AccountId account = entry.account();
        List<AccountId> users = state(account).map(Accounts::sharedWith).orElse(List.of());
        deletedNames.add(entry);
        owners.close(account);
        announce(account, AccessChange.DELETED);
        if (!directory.delete(login, time)) {
            throw AccountNames.unknown();
        }
        indexCopies.accept(account);
        users.forEach(it -> store.sharing().delete(it, account));
        return account;
    }

    /** Empty if the account cannot be read. */
    private Optional<AccountState> state(AccountId account) {
        try {
            return Optional.of(owners.owner(account).current());
        } catch (MailException _) {
            return Optional.empty();
        }
    }

    /**
     * Restores the account that was last deleted under this name, with its password, all its mail,
     * and those aliases that no other account has. Can be repeated after a failure. Fails with
     * {@code NO_SUCH_ACCOUNT} if there is none within the retention period; {@code ALREADY_EXISTS}
     * if another account has the name.
     */
    public void undelete(LoginName login) {
        DirectoryEntry entry = lastDeleted(login).orElseThrow(AccountNames::unknown);
        boolean isBack =
                directory.add(entry)
                        || directory.add(entry.with(entry.login(), freeAliases(entry)))
                        || isAdded(entry);
        if (!isBack) {
            throw AccountNames.taken();
        }
        owners.open(entry.account());
        state(entry.account())
                .ifPresent(
                        it -> recordSharing(store.sharing(), it, entry.account(), entry.login()));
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

    private boolean isRestorable(Deletion deletion) {
        return owners.isWithinRetention(deletion.entry().account(), deletion.time());
    }

    /** The account with this login name or alias. Fails with {@code NO_SUCH_ACCOUNT}. */
    public AccountId find(LoginName name) {
        return names.entry(name).account();
    }

    /** The time of the last recorded login. Repeated logins are recorded about an hour later. */
    public Optional<Instant> lastLogin(AccountId account) {
        return store.logins().find(account).flatMap(StoredLogins::last);
    }

    /** The times of the last logins of those of some accounts that had one. */
    public Map<AccountId, Instant> lastLogins(List<AccountId> accounts) {
        return store.logins().lastOf(accounts);
    }

    /** Usage and limits, as {@link AccountOwners#quota}. */
    public Quota quota(AccountId account) {
        return owners.quota(account);
    }

    /** Visits all accounts, in no particular order and without loading them all at once. */
    public void forEach(Consumer<DirectoryEntry> visitor) {
        directory.forEach(visitor);
    }
}
