package io.culver.accounts.directory;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.limits.AccountLimit;
import io.culver.accounts.limits.AccountLimits;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.Intent;
import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The names of accounts: one login name each, and aliases, with which users can log in, too.
 * Methods take any name of an account. All fail with {@code NO_SUCH_ACCOUNT} if no account has it.
 */
public final class AccountNames {
    private final AccountDirectory directory;
    private final Registry registry;

    private volatile Consumer<LoginName> requireFree = _ -> {};
    private final List<BiConsumer<DirectoryEntry, DirectoryEntry>> lossListeners =
            new CopyOnWriteArrayList<>();

    AccountNames(AccountStore store) {
        this.directory = store.directory();
        this.registry = store.registry();
    }

    /** Sets what refuses a name that an operator gives, although no account has it. */
    public void guard(Consumer<LoginName> guard) {
        requireFree = guard;
    }

    /**
     * The listener gets an account before and after this node has renamed it, or removed an alias.
     * It may fail only for a rename, and is then called again.
     */
    public void onLoss(BiConsumer<DirectoryEntry, DirectoryEntry> listener) {
        lossListeners.add(listener);
    }

    public DirectoryEntry entry(LoginName name) {
        return directory.find(name).orElseThrow(MailException::noSuchAccount);
    }

    /** The account of an intent, if it has one of the intent's names. */
    public Optional<DirectoryEntry> find(Intent intent) {
        return find(intent.account(), intent.names());
    }

    Optional<DirectoryEntry> find(AccountId account, Collection<LoginName> some) {
        return some.stream()
                .flatMap(it -> directory.find(it).stream())
                .filter(it -> it.account().equals(account))
                .findFirst();
    }

    /**
     * Finds an account under any name, for a caller who would otherwise delete its mail. Reads the
     * whole directory unless a recorded rename leads to it: versions before 0.6 recorded none.
     */
    public Optional<DirectoryEntry> search(AccountId account) {
        return find(account, LoginsByAccountId.recorded(registry, account)).or(() -> scan(account));
    }

    private Optional<DirectoryEntry> scan(AccountId account) {
        List<DirectoryEntry> found = new ArrayList<>();
        directory.forEach(it -> {
            if (it.account().equals(account)) {
                found.add(it);
            }
        });
        return found.stream().findAny();
    }

    /** Fails if a name has passed to another account while an operation has waited. */
    static DirectoryEntry requireOf(AccountId account, DirectoryEntry entry) {
        if (!entry.account().equals(account)) {
            throw MailException.noSuchAccount();
        }
        return entry;
    }

    void announceLoss(DirectoryEntry before, DirectoryEntry after) {
        lossListeners.forEach(it -> it.accept(before, after));
    }

    /** Whether this account has the name. */
    boolean isOf(LoginName name, AccountId account) {
        return directory.find(name).filter(it -> it.account().equals(account)).isPresent();
    }

    /**
     * Gives an account another login name; everything else stays. Fails with {@code ALREADY_EXISTS}
     * if another account has the name; {@code LIMIT} if the old name would be one alias too many.
     *
     * @param keepsOld whether the old name becomes an alias
     */
    public void rename(LoginName login, LoginName next, boolean keepsOld) {
        checkNewLogin(next);
        change(
                login,
                entry -> {
                    Set<LoginName> aliases = new HashSet<>(entry.aliases());
                    if (keepsOld) {
                        aliases.add(entry.login());
                    }
                    aliases.remove(next);
                    checkAliases(aliases);
                    return entry.with(next, aliases);
                });
    }

    /**
     * Adds an alias. Succeeds if the account has the name already. Fails with {@code
     * ALREADY_EXISTS} if another account has the name; {@code LIMIT} if the account has too many
     * aliases.
     */
    public void addAlias(LoginName login, LoginName alias) {
        checkNewAlias(alias);
        change(
                login,
                entry -> {
                    Set<LoginName> names = new HashSet<>(entry.names());
                    names.add(alias);
                    names.remove(entry.login());
                    checkAliases(names);
                    return entry.with(entry.login(), names);
                });
    }

    /** Fails if a group has this address, whose mail the account would take. */
    public void requireNoGroup(LoginName name) {
        requireFree.accept(name);
    }

    void checkNewLogin(LoginName login) {
        NewNames.checkChosenLogin(login);
        requireFree.accept(login);
    }

    void checkNewAlias(LoginName alias) {
        NewNames.checkAlias(alias);
        requireFree.accept(alias);
    }

    /** Removes an alias. Fails with {@code INVALID} if the account does not have it. */
    public void removeAlias(LoginName login, LoginName alias) {
        change(
                login,
                entry -> {
                    Set<LoginName> aliases = new HashSet<>(entry.aliases());
                    if (!aliases.removeAll(alias.spellings())) {
                        throw new MailException(
                                MailError.INVALID, entry.login() + " does not have this alias");
                    }
                    return entry.with(entry.login(), aliases);
                });
    }

    /** Repeats the change if the entry is changed meanwhile, such as by a login. */
    @CanIgnoreReturnValue
    AccountId change(LoginName login, UnaryOperator<DirectoryEntry> change) {
        for (int attempt = 0; attempt < AccountLimits.LOST_RACES; attempt++) {
            DirectoryEntry entry = entry(login);
            DirectoryEntry next = change.apply(entry);
            for (LoginName name : next.names()) {
                if (!entry.names().contains(name)) {
                    FoldedNames.requireNoTwin(name, entry.account(), directory);
                }
            }
            switch (directory.replace(entry, next)) {
                case DONE -> {
                    if (!next.login().equals(entry.login())
                            || !next.names().containsAll(entry.names())) {
                        announceLoss(entry, next);
                    }
                    return entry.account();
                }
                case CHANGED -> {}
                case TAKEN -> throw taken();
            }
        }
        throw AccountLimit.LOST_RACES.refusal();
    }

    /** Fails with {@code LIMIT} if these are too many aliases for an account. */
    static void checkAliases(Set<LoginName> aliases) {
        if (aliases.size() > AccountLimits.ALIASES) {
            throw AccountLimit.ALIASES.refusal();
        }
    }

    static MailException taken() {
        return new MailException(MailError.ALREADY_EXISTS, "The login name is taken");
    }
}
