package io.culver.accounts.directory;

import io.culver.accounts.intent.Intents;
import io.culver.accounts.limits.AccountLimit;
import io.culver.accounts.limits.AccountLimits;
import io.culver.accounts.password.HashSchemes;
import io.culver.accounts.password.Passwords;
import io.culver.accounts.password.Passwords.Urgency;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.Intent;
import io.culver.accounts.store.PasswordHash;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.NewAccount;
import io.culver.model.NewAccount.Credential;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.model.Secret;
import java.time.Clock;
import java.time.Instant;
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

/**
 * Creates, finds and changes accounts. What adds an account to a domain fails with {@code LIMIT} if
 * that has no room.
 */
public final class Accounts {
    private final AccountStore store;
    private final AccountDirectory directory;
    private final AccountNames names;
    private final AccountDeletion deletion;
    private final Groups groups;
    private final GroupTimes groupTimes;
    private final SourceGroups sourceGroups;
    private final Intents intents;
    private final MailLifecycle mail;
    private final Passwords passwords;
    private final RandomGenerator random;
    private final List<AccessChange.Listener> listeners = new CopyOnWriteArrayList<>();
    private final List<BiConsumer<DirectoryEntry, Secret>> passwordListeners =
            new CopyOnWriteArrayList<>();
    private volatile Consumer<DirectoryEntry> beforePassword = _ -> {};

    private volatile Consumer<DirectoryEntry> creationListener = _ -> {};

    public Accounts(
            AccountStore store,
            MailLifecycle mail,
            Passwords passwords,
            Clock clock,
            RandomGenerator random) {
        this.store = store;
        this.directory = store.directory();
        this.names = new AccountNames(store);
        this.groups = new Groups(store);
        this.groupTimes = new GroupTimes(new EndedNames(store.registry(), clock));
        this.sourceGroups = new SourceGroups(groups, groupTimes, store.registry(), clock);
        this.intents = new Intents(store.registry(), clock, random);
        this.deletion = new AccountDeletion(store, mail, this::announce, intents, clock);
        this.mail = mail;
        this.passwords = passwords;
        this.random = random;
        intents.finishBy(Intent.Kind.RENAME, it -> finishRename(it.intent()));
        intents.finishBy(Intent.Kind.SHARING, it -> finishSharing(it.intent()));
        intents.finishBy(Intent.Kind.MEMBERSHIP, it -> finishMembership(it.intent()));
    }

    /** The unfinished operations on these accounts. */
    public Intents intents() {
        return intents;
    }

    public NameCopies nameCopies() {
        return new NameCopies(store.sharing(), groups);
    }

    /** Deletes and restores these accounts. */
    public AccountDeletion deletion() {
        return deletion;
    }

    /** The names of these accounts. */
    public AccountNames names() {
        return names;
    }

    /** The groups that users are in. */
    public Groups groups() {
        return groups;
    }

    public GroupTimes groupTimes() {
        return groupTimes;
    }

    public SourceGroups sourceGroups() {
        return sourceGroups;
    }

    /** Notifies a listener of changes that this node makes from now on. */
    public void onAccessChange(AccessChange.Listener listener) {
        listeners.add(listener);
    }

    /** Sets what gets each account that this node creates. It must not fail. */
    public void onCreation(Consumer<DirectoryEntry> listener) {
        creationListener = listener;
    }

    /** Passes on new passwords that this node sets from now on, each with its account. */
    public void onNewPassword(BiConsumer<DirectoryEntry, Secret> listener) {
        passwordListeners.add(listener);
    }

    /**
     * Adds a first step before an account's password is replaced. If it fails, the password stays.
     */
    public void beforeNewPassword(Consumer<DirectoryEntry> step) {
        beforePassword = step.andThen(beforePassword);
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
        return addNew(new NewAccount(login, Set.of(), new Credential.Password(password), Map.of()));
    }

    /** As {@link #add(LoginName, Secret)}, also with a hash, aliases and limits. */
    public AccountId addNew(NewAccount account) {
        if (directory.find(account.login()).isPresent()) {
            throw AccountNames.taken();
        }
        Credential credential = HashSchemes.unwrap(account.credential());
        DirectoryEntry entry = newEntry(account, credential, Urgency.SINGLE);
        if (!create(entry, account.quota())) {
            throw AccountNames.taken();
        }
        if (credential instanceof Credential.Password(var password)) {
            passwords.remember(entry, password);
        }
        announce(entry, credential);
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
            DirectoryEntry entry = newEntry(account, credential, Urgency.BULK);
            if (create(entry, account.quota())) {
                announce(entry, credential);
                return true;
            }
            known = directory.find(account.login());
        }
        requireSame(known.orElseThrow(AccountNames::taken), credential);
        return false;
    }

    /** Returns and fails as {@link #add(NewAccount)} would, and changes nothing. */
    public boolean wouldAdd(NewAccount account) {
        Credential credential = HashSchemes.unwrap(account.credential());
        Optional<DirectoryEntry> known = directory.find(account.login());
        if (known.isPresent()) {
            requireSame(known.get(), credential);
            return false;
        }
        checkNames(account);
        Passwords.check(credential);
        return true;
    }

    private void requireSame(DirectoryEntry existing, Credential credential) {
        if (!passwords.isSame(existing.hash(), credential)) {
            throw new MailException(
                    MailError.ALREADY_EXISTS,
                    "The login name is taken, with %s password; account password --from sets it"
                            .formatted(existing.hasPassword() ? "another" : "no"));
        }
    }

    /** Returns the entry of this login name; creates an account without a password if it is new. */
    public DirectoryEntry findOrAdd(LoginName login) {
        Optional<DirectoryEntry> known =
                directory.findQuickly(login).or(() -> directory.find(login));
        if (known.isPresent()) {
            return known.get();
        }
        NewNames.checkLogin(login);
        names.requireNoGroup(login);
        var entry = new DirectoryEntry(login, new AccountId(newId()), PasswordHash.NONE);
        return create(entry, Map.of())
                ? entry
                : directory.find(login).orElseThrow(AccountLimit.LOST_RACES::refusal);
    }

    private void checkNames(NewAccount account) {
        names.checkNewLogin(account.login());
        account.aliases().forEach(names::checkNewAlias);
        AccountNames.checkAliases(account.aliases());
        for (LoginName alias : account.aliases()) {
            if (directory.find(alias).isPresent()) {
                throw new MailException(
                        MailError.ALREADY_EXISTS, "Another account has the name " + alias);
            }
        }
    }

    private DirectoryEntry newEntry(NewAccount account, Credential credential, Urgency urgency) {
        checkNames(account);
        PasswordHash hash = passwords.hash(credential, urgency);
        Set<LoginName> aliases = new HashSet<>(account.aliases());
        aliases.remove(account.login());
        return new DirectoryEntry(account.login(), new AccountId(newId()), hash, aliases, false);
    }

    /**
     * Returns false, and deletes the new account's data, if one of its names was taken meanwhile.
     */
    private boolean create(DirectoryEntry entry, Map<QuotaResource, QuotaSetting> quota) {
        AccountId account = entry.account();
        entry.names().forEach(it -> FoldedNames.requireNoTwin(it, account, directory));
        directory.requireRoom(entry.login(), quota);
        mail.create(account, quota);
        try {
            // After a retry, the store may find the entry that this call has added.
            if (directory.add(entry) || names.isOf(entry.login(), account)) {
                creationListener.accept(entry);
                return true;
            }
        } catch (MailException refusal) {
            if (refusal.error() == MailError.LIMIT) {
                mail.discard(account);
            }
            throw refusal;
        }
        mail.discard(account);
        return false;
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
        setPassword(login, given, () -> {});
    }

    /** The same with a step that runs once the password is accepted, and before it is stored. */
    public void setPassword(LoginName login, Credential given, Runnable first) {
        DirectoryEntry before = names.entry(login);
        if (mail.isMoved(before.account())) {
            throw new MailException(
                    MailError.CANNOT,
                    "The account has moved to another installation: change its password there");
        }
        Credential credential = HashSchemes.unwrap(given);
        PasswordHash hash = passwords.hash(credential, Urgency.SINGLE);
        beforePassword.accept(before);
        first.run();
        announce(names.change(login, entry -> entry.with(hash)), AccessChange.PASSWORD);
        directory.find(login).ifPresent(entry -> announce(entry, credential));
    }

    /**
     * Renames an account as {@link AccountNames#rename} does. Users find what it shares with them
     * below its new name.
     */
    public void rename(LoginName login, LoginName next, boolean keepsOld) {
        names.checkNewLogin(next);
        DirectoryEntry found = names.entry(login);
        mail.requireKey(found.account());
        intents.run(
                Intent.Kind.RENAME,
                found.account(),
                List.of(found.login(), next),
                claim -> {
                    DirectoryEntry entry =
                            AccountNames.requireOf(found.account(), names.entry(login));
                    if (directory.findDeletion(entry.account()).isPresent()) {
                        // An earlier version has left it, and its name would no longer find the
                        // account.
                        directory.forgetDeletion(entry.account());
                    }
                    if (!keepsOld && !entry.login().equals(next)) {
                        NameDigests.former(store.sharing()).add(entry.login());
                    }
                    names.rename(login, next, keepsOld);
                    copyName(claim.intent());
                });
    }

    private void finishRename(Intent intent) {
        LoginName old = intent.names().getFirst();
        copyName(intent);
        names.find(intent)
                .filter(it -> !it.login().equals(old))
                .ifPresent(it -> names.announceLoss(it.with(old, Set.of()), it));
    }

    private void copyName(Intent intent) {
        names.find(intent).ifPresent(it -> nameCopies().write(it, mail.shares(it.account())));
    }

    /**
     * Makes a commit that changes how guests find an account's mailboxes, and updates their
     * records.
     */
    public void changeSharing(LoginName login, Consumer<AccountId> commit) {
        DirectoryEntry found = names.entry(login);
        intents.run(
                Intent.Kind.SHARING,
                found.account(),
                List.of(found.login()),
                claim -> {
                    commit.accept(
                            names.find(claim.intent())
                                    .orElseThrow(MailException::noSuchAccount)
                                    .account());
                    copyName(claim.intent());
                });
    }

    /** Adds a user to a group, or removes them. Fails as {@link Groups#add}. */
    public void setMember(GroupName group, LoginName user, boolean isMember) {
        BiConsumer<GroupName, LoginName> change = isMember ? groups::add : groups::remove;
        AccountId account = find(user);
        boolean wasMember = groups.of(account).contains(group);
        if (isMember && !wasMember) {
            groupTimes.joining(group);
        }
        intents.run(
                Intent.Kind.MEMBERSHIP,
                account,
                List.of(user, group.identifier()),
                _ -> {
                    if (!isMember && wasMember && groups.accounts(group, 2).size() == 1) {
                        groupTimes.leftBy(group, account);
                    }
                    change.accept(group, user);
                });
    }

    private void finishMembership(Intent intent) {
        GroupName.of(intent.names().getLast()).ifPresent(it -> groups.settle(it, intent.account()));
    }

    /** As {@link AccountNames#removeAlias}, and records that the name was given up. */
    public void removeAlias(LoginName login, LoginName alias) {
        if (names.isOf(alias, find(login))) {
            NameDigests.former(store.sharing()).add(alias);
        }
        names.removeAlias(login, alias);
    }

    /**
     * Whether a rename or the removal of an alias has freed one of these names. Versions before 0.5
     * did not record that.
     */
    public boolean wasGivenUp(List<LoginName> forms) {
        return NameDigests.former(store.sharing()).containsAny(forms);
    }

    /**
     * Refuses all logins to an account from now on, or accepts them again. Its mail is kept. Fails
     * with {@code NO_SUCH_ACCOUNT}.
     */
    public void setDisabled(LoginName login, boolean isDisabled) {
        DirectoryEntry found = names.entry(login);
        Runnable change =
                () -> {
                    AccountId account =
                            names.change(login, entry -> entry.withDisabled(isDisabled));
                    if (isDisabled) {
                        announce(account, AccessChange.DISABLED);
                        // Confirmations from before count no more, even if they are not ended.
                        Cause.MISSING_KEY.skips(() -> mail.followDisabling(account, true));
                    } else {
                        mail.followDisabling(account, false);
                    }
                };
        // Locking an intruder out must not wait for another operation.
        if (mail.followsStanding(found.account()) && intents.find(found.account()).isEmpty()) {
            intents.run(
                    Intent.Kind.SHARING,
                    found.account(),
                    List.of(found.login()),
                    _ -> change.run());
        } else {
            change.run();
        }
    }

    private void finishSharing(Intent intent) {
        copyName(intent);
        names.find(intent).ifPresent(it -> mail.followDisabling(it.account(), it.isDisabled()));
    }

    /** The account with this login name or alias. Fails with {@code NO_SUCH_ACCOUNT}. */
    public AccountId find(LoginName name) {
        return names.entry(name).account();
    }

    /** The time of the last recorded login. Repeated logins are recorded about an hour later. */
    public Optional<Instant> lastLogin(AccountId account) {
        return Optional.ofNullable(lastLogins(List.of(account)).get(account));
    }

    /** The times of the last logins of those of some accounts that had one. */
    public Map<AccountId, Instant> lastLogins(List<AccountId> accounts) {
        return store.logins().lastOf(accounts);
    }

    /** Those of the accounts that exist. Fails with {@code INVALID} for too many. */
    public List<AccountId> existing(List<AccountId> accounts) {
        if (accounts.size() > AccountLimits.ACCOUNT_IDS_PER_RESPONSE) {
            throw new MailException(MailError.INVALID, "Too many accounts in one request");
        }
        return mail.existing(accounts);
    }

    /** Visits all accounts, in no particular order and without loading them all at once. */
    public void forEach(Consumer<DirectoryEntry> visitor) {
        directory.forEach(visitor);
    }
}
