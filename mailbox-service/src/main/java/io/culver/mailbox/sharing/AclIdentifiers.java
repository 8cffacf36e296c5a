package io.culver.mailbox.sharing;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.accounts.directory.Groups;
import io.culver.accounts.directory.LoginsByAccountId;
import io.culver.accounts.directory.MailLifecycle;
import io.culver.accounts.directory.NewNames;
import io.culver.accounts.limits.AccountLimits;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.SharingRecords;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Permissions;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.standing.Pauses;
import io.culver.model.AccessControlList;
import io.culver.model.AccountId;
import io.culver.model.AclEntry;
import io.culver.model.AclIdentifier;
import io.culver.model.Actor;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Right;
import io.culver.model.Rights;
import io.culver.model.login.PastNames;
import io.culver.proto.log.AuditLine;
import io.culver.runtime.Parallel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds the users and groups that clients name in access control lists. RFC 4314 §2 */
public final class AclIdentifiers {
    private static final int KNOWN_USERS = 10_000;

    private final AccountDirectory directory;
    private final SharingRecords sharing;
    private final Groups groups;
    private final Guests guests;
    private final Executor threads;
    private final AclUsers users;

    private volatile Consumer<GroupName> newGroupListener = _ -> {};

    /** The groups that users had last, so that one read usually finds all accounts. */
    private final Cache<AccountId, Set<GroupName>> lastGroups =
            Caffeine.newBuilder().maximumSize(KNOWN_USERS).executor(Runnable::run).build();

    /**
     * @param threads run reads that block
     */
    public AclIdentifiers(
            AccountStore store, LoginsByAccountId names, Pauses pauses, Executor threads) {
        this(
                store,
                new Guests(new Groups(store), pauses::ofShares),
                new AclUsers(store.directory(), it -> names.find(it).map(PastNames::current)),
                threads);
    }

    /** For a store in which no account is renamed or disabled. */
    public AclIdentifiers(AccountStore store, Executor threads) {
        this(
                store,
                new Guests(new Groups(store)),
                new AclUsers(store.directory(), _ -> Optional.empty()),
                threads);
    }

    private AclIdentifiers(AccountStore store, Guests guests, AclUsers users, Executor threads) {
        this.guests = guests;
        this.users = users;
        this.groups = guests.groups();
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

    /** The listener gets each group that is given rights before it has had users or shares. */
    public void onNewGroup(Consumer<GroupName> listener) {
        newGroupListener = listener;
    }

    public AclUsers users() {
        return users;
    }

    public Guests guests() {
        return guests;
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
            if (!groups.isKnown(group)) {
                newGroupListener.accept(group);
            }
            groups.register(group);
        }
        sharing.put(
                SharingRecords.user(user),
                new SharingRecords.Owner(owner, name, state.isSharedAccount()));
    }

    /**
     * Changes the rights of a user under all their names: records them first if they are given, and
     * logs the change. Fails as {@link #record}.
     *
     * @param execute executes the request in the owner's account
     */
    public void change(
            Request.SetAcl asked,
            AccountOwner owner,
            LoginName login,
            AccountState state,
            Consumer<Request> execute) {
        AccessControlList before = state.requireMailbox(asked.mailbox()).acl();
        Request.SetAcl request = AclUsers.resolved(asked, before);
        if (!request.isNegative() && !request.change().applyTo(Rights.NONE).isEmpty()) {
            record(request.identifier(), owner.account(), login, state);
        }
        executeAll(owner, users.makingWay(request, before));
        execute.accept(asked); // the same for a retry
        new AuditLine(null)
                .event("iam", "set-acl", true)
                .with("user.name", login.value())
                .with(
                        "user.target.name",
                        (request.isNegative() ? AclEntry.NEGATIVE : "")
                                + request.identifier().name())
                .log("Rights changed");
        if (request.identifier() instanceof AclIdentifier.User user) {
            try {
                complete(request, user, owner);
            } catch (MailException failure) {
                throw failure.afterWrite();
            }
        }
    }

    private void complete(Request.SetAcl request, AclIdentifier.User user, AccountOwner owner) {
        AccessControlList acl =
                owner.cached()
                        .mailbox(request.mailbox())
                        .map(MailboxState::acl)
                        .orElse(AccessControlList.NONE);
        Set<LoginName> denied =
                user.account()
                        .map(it -> groups.withNames(new Actor.Guest(it), Stream.of(acl)).names())
                        .orElse(Set.of());
        executeAll(owner, users.completing(request, acl, denied));
    }

    private static void executeAll(AccountOwner owner, List<Request> requests) {
        if (!requests.isEmpty()) {
            owner.executeTogether("rights", commit -> requests.forEach(commit::add));
        }
    }

    /**
     * What a user can still do after a request that takes rights away, as a sentence. Absent if
     * they have lost these rights, also below the mailbox.
     *
     * @param state after the request
     * @param caller what the caller may do: only mailboxes that they administer count
     */
    public Optional<String> leftBy(Request.SetAcl request, AccountState state, Permissions caller) {
        Rights taken = takenBy(request);
        Optional<MailboxState> mailbox = state.mailbox(request.mailbox());
        if (taken.isEmpty() || mailbox.isEmpty()) {
            return Optional.empty();
        }
        String name = request.identifier().name();
        Function<MailboxState, Rights> rights = rightsOf(request.identifier(), state);
        Rights kept = rights.apply(mailbox.get());
        if (kept.containsAny(taken) && !request.isNegative()) {
            return Optional.of(
                    "%s still has the rights %s, through a group or as anyone"
                            .formatted(name, kept));
        }
        long below =
                state.mailboxes().stream()
                        .filter(it ->
                                it.name().isBelow(request.mailbox())
                                        && caller.rightsOn(it).contains(Right.ADMINISTER))
                        .filter(it -> rights.apply(it).containsAny(taken))
                        .count();
        return below > 0 && (kept.isEmpty() || request.isNegative() || taken.contains(Right.READ))
                ? Optional.of(
                        "%s still has rights on %s of the mailboxes below this one"
                                .formatted(name, below))
                : Optional.empty();
    }

    private static Rights takenBy(Request.SetAcl request) {
        if (request.isNegative()) {
            return request.change().applyTo(Rights.NONE);
        }
        return Rights.ALL.minus(request.change().applyTo(Rights.ALL));
    }

    /** Of a group, only its own entries count. */
    private Function<MailboxState, Rights> rightsOf(AclIdentifier whom, AccountState state) {
        if (whom instanceof AclIdentifier.User(_, var account) && account.isPresent()) {
            Actor user =
                    groups.withNames(
                            groups.withGroups(new Actor.Guest(account.get())), state.acls());
            return it -> it.acl().rightsOf(user);
        }
        return it ->
                it.acl()
                        .rightsIn(it.acl().identifierFor(whom, false), false)
                        .minus(it.acl().rightsIn(whom, true));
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
