package io.culver.mailbox.sharing;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.accounts.directory.Groups;
import io.culver.accounts.directory.MailLifecycle;
import io.culver.accounts.directory.NewNames;
import io.culver.accounts.limits.AccountLimits;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.SharingRecords;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Request;
import io.culver.model.AccountId;
import io.culver.model.AclEntry;
import io.culver.model.AclIdentifier;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Rights;
import io.culver.proto.log.AuditLine;
import io.culver.storage.Parallel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Finds the users and groups that clients name in access control lists. RFC 4314 §2 */
public final class AclIdentifiers {
    private static final int KNOWN_USERS = 10_000;

    private final AccountDirectory directory;
    private final SharingRecords sharing;
    private final Groups groups;
    private final Executor threads;

    /** The groups that users had last, so that one read usually finds all accounts. */
    private final Cache<AccountId, Set<GroupName>> lastGroups =
            Caffeine.newBuilder().maximumSize(KNOWN_USERS).executor(Runnable::run).build();

    /**
     * @param threads run reads that block
     */
    public AclIdentifiers(AccountStore store, Executor threads) {
        this.groups = new Groups(store);
        this.directory = store.directory();
        this.sharing = store.sharing();
        this.threads = threads;
    }

    /** With whom an account shares mailboxes. */
    public static MailLifecycle.Shares shares(AccountState account) {
        List<AccountId> users =
                account.mailboxes().stream()
                        .flatMap(it -> it.acl().entries().stream())
                        .map(it -> SharingRecords.user(it.identifier()))
                        .distinct()
                        .toList();
        return new MailLifecycle.Shares(users, account.isSharedAccount());
    }

    /** Who is in which group. */
    public Groups groups() {
        return groups;
    }

    /**
     * Records that a user gets rights, so that they find the mailbox. To be called before they get
     * them. Takes as long if there is no such user. Fails with {@code NO_SUCH_ACCOUNT} if the owner
     * does not have this name any more; {@code CANNOT} if nobody could find the mailbox below it.
     *
     * @param state of the owner's account
     */
    public void record(AclIdentifier user, AccountId owner, LoginName login, AccountState state) {
        LoginName name =
                directory
                        .find(login)
                        .filter(it -> it.account().equals(owner))
                        .map(DirectoryEntry::login)
                        .orElseThrow(() ->
                                new MailException(
                                        MailError.NO_SUCH_ACCOUNT, "The owner was renamed"));
        if (!NewNames.canShare(name)) {
            throw new MailException(
                    MailError.CANNOT,
                    "No mailbox can be listed below this login name; rename the account");
        }
        if (user instanceof AclIdentifier.Group(var group) && !groups.hasUsers(group)) {
            groups.register(group);
        }
        sharing.put(
                SharingRecords.user(user),
                new SharingRecords.Owner(owner, name, state.isSharedAccount()));
    }

    /**
     * Changes rights: records them first if they are given, and logs the change. Fails as {@link
     * #record}.
     *
     * @param execute executes the request in the owner's account
     */
    public void change(
            Request.SetAcl request,
            AccountId owner,
            LoginName login,
            AccountState state,
            Consumer<Request> execute) {
        if (!request.isNegative() && !request.change().applyTo(Rights.NONE).isEmpty()) {
            record(request.identifier(), owner, login, state);
        }
        execute.accept(request);
        new AuditLine(null)
                .event("iam", "set-acl", true)
                .with("user.name", login.value())
                .with(
                        "user.target.name",
                        (request.isNegative() ? AclEntry.NEGATIVE : "")
                                + request.identifier().name())
                .log("Rights changed");
    }

    /**
     * Records for all users with whom an account shares mailboxes whether it is a shared account.
     */
    public void renew(AccountId account, AccountState state) {
        for (AccountId user : shares(state).users()) {
            sharing.owners(List.of(user), Integer.MAX_VALUE).stream()
                    .filter(it -> it.account().equals(account))
                    .map(it ->
                            new SharingRecords.Owner(account, it.login(), state.isSharedAccount()))
                    .forEach(it -> sharing.put(user, it));
        }
    }

    /** Begins {@link #sharing(AccountId)}, so that the caller can read the account meanwhile. */
    public Supplier<Groups.Sharing> beginSharing(AccountId user) {
        Future<Groups.Sharing> read = Parallel.begin(threads, () -> sharing(user));
        return () -> Parallel.await(read);
    }

    /**
     * The accounts that have shared mailboxes with the user, their groups or everybody; and these
     * groups.
     */
    public Groups.Sharing sharing(AccountId user) {
        Set<GroupName> expected = lastGroups.get(user, _ -> Set.of());
        Groups.Sharing found = sharing(user, expected);
        if (!expected.equals(found.groups())) {
            lastGroups.put(user, found.groups());
            found = sharing(user, found.groups());
        }
        Map<AccountId, SharingRecords.Owner> owners = new LinkedHashMap<>();
        found.owners().forEach(it -> owners.putIfAbsent(it.account(), it));
        // A read of its own, which SharedWithAnyone answers from memory.
        sharing.owners(List.of(SharingRecords.ANYONE), AccountLimits.SHARING_ACCOUNTS)
                .forEach(it -> owners.putIfAbsent(it.account(), it));
        owners.remove(user);
        return new Groups.Sharing(
                found.groups(),
                owners.values().stream().limit(AccountLimits.SHARING_ACCOUNTS).toList());
    }

    private Groups.Sharing sharing(AccountId user, Set<GroupName> expected) {
        List<AccountId> ids = new ArrayList<>(List.of(user));
        expected.stream().map(SharingRecords::group).forEach(ids::add);
        return groups.sharing(user, ids);
    }

    /**
     * Whom this name concerns. For login names that nobody has, it looks the same to callers. Fails
     * with {@code CANNOT} for the owner, who always has all rights.
     */
    public AclIdentifier find(AccountId owner, LoginName name) {
        if (name.value().equals(AclIdentifier.ANYONE)) {
            return new AclIdentifier.Anyone();
        }
        Optional<GroupName> group = GroupName.of(name);
        if (group.isPresent()) {
            return new AclIdentifier.Group(group.get());
        }
        Optional<AccountId> user = directory.find(name).map(DirectoryEntry::account);
        if (user.equals(Optional.of(owner))) {
            throw new MailException(MailError.CANNOT, "Owners always have all rights");
        }
        return new AclIdentifier.User(name, user);
    }
}
