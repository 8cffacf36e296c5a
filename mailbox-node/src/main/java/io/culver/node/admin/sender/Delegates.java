package io.culver.node.admin.sender;

import io.culver.accounts.directory.LoginsByAccountId;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.Table;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The users whom an account lets send under its addresses. ADR 0096 */
public record Delegates(Registry registry, AccountDirectory directory, LoginsByAccountId names) {
    /** Of one account, and the accounts for which one user sends. A lookup reads each of them. */
    static final int MOST = 50;

    /**
     * One user. The account decides, so the right does not pass to the next holder of the name.
     *
     * @param name as it was given
     * @param id of their account; absent if nobody had the name, which users must not learn
     */
    public record Delegate(LoginName name, Optional<String> id) {
        Optional<AccountId> account() {
            return id.map(Delegates::parse);
        }

        boolean isOf(AccountId user) {
            return account().equals(Optional.of(user));
        }

        boolean matches(Delegate other) {
            return name.equals(other.name) || other.account().filter(this::isOf).isPresent();
        }
    }

    /**
     * What is stored for an account.
     *
     * @param owners where to look for the user's own rights. Written first and deleted last, so it
     *     may have too many
     */
    public record Row(List<Delegate> delegates, List<String> owners) {
        private static final Row NONE = new Row(List.of(), List.of());
    }

    /**
     * Those who have the right, under names that they have now. A name that has passed to another
     * account is left out.
     */
    public List<LoginName> given(AccountId owner) {
        return row(owner).delegates.stream().flatMap(it -> shown(it).stream()).distinct().toList();
    }

    private Optional<LoginName> shown(Delegate delegate) {
        Optional<AccountId> holder =
                directory.findQuickly(delegate.name).map(DirectoryEntry::account);
        if (holder.equals(delegate.account())) {
            return Optional.of(delegate.name);
        }
        return delegate.account()
                .flatMap(this::entry)
                .map(DirectoryEntry::login)
                .or(() -> Optional.of(delegate.name).filter(_ -> holder.isEmpty()));
    }

    /** The delegates of an account that exist now. */
    public List<DirectoryEntry> users(AccountId owner) {
        return row(owner).delegates.stream()
                .flatMap(it -> it.account().flatMap(this::entry).stream())
                .distinct()
                .toList();
    }

    /** The accounts whose delegate a user is. */
    public List<DirectoryEntry> owners(AccountId user) {
        return row(user).owners.stream()
                .map(Delegates::parse)
                .filter(it -> has(it, user))
                .flatMap(it -> entry(it).stream())
                .toList();
    }

    public boolean has(AccountId owner, AccountId user) {
        return row(owner).delegates.stream().anyMatch(it -> it.isOf(user));
    }

    /** Can be repeated. Fails with {@code LIMIT}. */
    public void add(DirectoryEntry owner, LoginName name) {
        add(owner, name, () -> {});
    }

    /** The same, with a step that runs before the right is stored. */
    public void add(DirectoryEntry owner, LoginName name, Runnable first) {
        Optional<DirectoryEntry> user = directory.find(name);
        var added = new Delegate(name, user.map(it -> it.account().toString()));
        UnaryOperator<Row> adding = row -> new Row(with(row.delegates, added), row.owners);
        var _ =
                adding.apply(
                        row(owner.account())); // so that a refusal leaves nothing in the user's row
        if (user.isPresent()) {
            names.beginRecording();
            names.record(owner.account(), owner.login());
            names.record(user.get().account(), user.get().login());
            change(
                    user.get().account(),
                    row -> new Row(row.delegates, plus(row.owners, owner.account().toString())));
        }
        first.run();
        changeDelegates(owner.account(), adding);
    }

    /**
     * Takes the name that was given, or any that the user has now. Returns whether there was such a
     * right.
     */
    public boolean remove(AccountId owner, LoginName name) {
        return remove(owner, name, () -> {});
    }

    /** The same, with a step that runs before a right is removed. */
    public boolean remove(AccountId owner, LoginName name, Runnable first) {
        var named = new Delegate(name, directory.find(name).map(it -> it.account().toString()));
        List<Delegate> removed =
                row(owner).delegates.stream()
                        .filter(it ->
                                (it.matches(named) && !isFormerHolder(it, named))
                                        || wasDeletedAs(it, name))
                        .toList();
        if (!removed.isEmpty()) {
            first.run();
        }
        removeIf(owner, removed::contains);
        return !removed.isEmpty();
    }

    /** An undeletion would bring the right back. */
    private boolean wasDeletedAs(Delegate given, LoginName name) {
        return given.account()
                .flatMap(directory::findDeletion)
                .filter(it -> it.entry().names().contains(name))
                .isPresent();
    }

    private boolean isFormerHolder(Delegate given, Delegate named) {
        return named.id.isPresent()
                && !named.id.equals(given.id)
                && given.account().flatMap(this::entry).isPresent();
    }

    private List<Delegate> with(List<Delegate> earlier, Delegate added) {
        return plus(earlier.stream().flatMap(it -> beside(added, it).stream()).toList(), added);
    }

    /** A former holder of the added name keeps their right, under the name that they have now. */
    private Optional<Delegate> beside(Delegate added, Delegate earlier) {
        if (!earlier.name.equals(added.name) || earlier.equals(added)) {
            return Optional.of(earlier);
        }
        return earlier.account()
                .flatMap(this::entry)
                .map(it -> new Delegate(it.login(), earlier.id));
    }

    /** Removes an erased account from the rows of all others. */
    public void forget(AccountId account) {
        Row row = row(account);
        row.owners.forEach(owner -> removeIf(parse(owner), it -> it.isOf(account)));
        row.delegates.forEach(it -> it.account().ifPresent(user -> unlink(user, account)));
    }

    private void removeIf(AccountId owner, Predicate<Delegate> isRemoved) {
        changeDelegates(owner, row -> new Row(without(row.delegates, isRemoved), row.owners));
    }

    private void changeDelegates(AccountId owner, UnaryOperator<Row> change) {
        List<Delegate> before = row(owner).delegates;
        change(owner, change);
        for (Delegate gone : without(before, row(owner).delegates::contains)) {
            gone.account().filter(it -> !has(owner, it)).ifPresent(it -> unlink(it, owner));
        }
    }

    private void unlink(AccountId user, AccountId owner) {
        change(user, row -> new Row(row.delegates, without(row.owners, owner.toString()::equals)));
    }

    private static <T> List<T> without(List<T> all, Predicate<T> isRemoved) {
        return all.stream().filter(isRemoved.negate()).toList();
    }

    private static <T> List<T> plus(List<T> some, T added) {
        List<T> all = Stream.concat(some.stream(), Stream.of(added)).distinct().toList();
        if (all.size() > MOST) {
            throw new MailException(
                    MailError.LIMIT,
                    "an account can have %s senders, and a user can send for as many accounts"
                            .formatted(MOST));
        }
        return all;
    }

    private Optional<DirectoryEntry> entry(AccountId account) {
        return names.find(account)
                .flatMap(it -> directory.findQuickly(it.current()))
                .filter(it -> it.account().equals(account));
    }

    /** A damaged row gives no right, and does not keep the owner from sending. */
    private Row row(AccountId account) {
        return table(account).findIfSound(account.toString()).orElse(Row.NONE);
    }

    private void change(AccountId account, UnaryOperator<Row> change) {
        Table<Row> table = table(account);
        table.deleteIfDamaged(account.toString());
        table.update(
                account.toString(),
                row ->
                        Optional.of(change.apply(row.orElse(Row.NONE)))
                                .filter(it -> !it.equals(Row.NONE)));
    }

    private Table<Row> table(AccountId account) {
        return new Table<>(registry, SenderSections.DELEGATES.of(account), Row.class);
    }

    private static AccountId parse(String id) {
        return new AccountId(UUID.fromString(id));
    }
}
