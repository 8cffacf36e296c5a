package io.culver.mailbox.sharing;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.domain.Request;
import io.culver.model.AccessControlList;
import io.culver.model.AccountId;
import io.culver.model.AclEntry;
import io.culver.model.AclIdentifier;
import io.culver.model.Actor;
import io.culver.model.LoginName;
import io.culver.model.Rights;
import io.culver.model.RightsChange;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Matches the entries of access control lists with the users whom they concern now. An entry keeps
 * the name under which it was made, but its account decides.
 *
 * @param logins the present login name of an account, if that is recorded
 */
public record AclUsers(
        AccountDirectory directory, Function<AccountId, Optional<LoginName>> logins) {
    private static final RightsChange NONE = new RightsChange.Replace(Rights.NONE);

    /** The list with the names that its users have now, and one entry for each name. */
    public AccessControlList shown(AccessControlList stored) {
        return shown(stored, new HashMap<>());
    }

    /**
     * The same for one of many lists.
     *
     * @param known what earlier calls have read
     */
    public AccessControlList shown(
            AccessControlList stored, Map<AclIdentifier, AclIdentifier> known) {
        Map<AclEntry, Rights> merged = new LinkedHashMap<>();
        for (AclEntry it : stored.entries()) {
            AclIdentifier present = known.computeIfAbsent(it.identifier(), this::present);
            merged.merge(
                    new AclEntry(present, it.isNegative(), Rights.NONE), it.rights(), Rights::plus);
        }
        return new AccessControlList(
                merged.entrySet().stream()
                        .map(it ->
                                new AclEntry(
                                        it.getKey().identifier(),
                                        it.getKey().isNegative(),
                                        it.getValue()))
                        .toList());
    }

    /**
     * As {@link #shown}, without the entries that do not apply to the user who has their name now.
     */
    public AccessControlList inForce(AccessControlList stored) {
        return new AccessControlList(
                shown(stored).entries().stream().filter(it -> !hasNewHolder(it)).toList());
    }

    private boolean hasNewHolder(AclEntry entry) {
        return entry.deniedName().isEmpty()
                && entry.identifier() instanceof AclIdentifier.User(var login, var account)
                && holder(login).filter(it -> !account.equals(Optional.of(it))).isPresent();
    }

    private Optional<AccountId> holder(LoginName name) {
        return directory.findQuickly(name).map(DirectoryEntry::account);
    }

    /** Unchanged while the user has that name, or if nothing is known of the account. */
    private AclIdentifier present(AclIdentifier identifier) {
        if (identifier instanceof AclIdentifier.User(var login, var account)
                && account.isPresent()
                && !holder(login).equals(account)) {
            Optional<LoginName> now =
                    logins.apply(account.get())
                            .or(() -> deleted(account.get()).map(DirectoryEntry::login));
            return new AclIdentifier.User(now.orElse(login), account);
        }
        return identifier;
    }

    private Optional<DirectoryEntry> deleted(AccountId account) {
        return directory.findDeletion(account).map(Deletion::entry);
    }

    /** The request for the user whom it concerns in this list. */
    static Request.SetAcl resolved(Request.SetAcl request, AccessControlList acl) {
        boolean isNobody =
                request.identifier() instanceof AclIdentifier.User user && user.account().isEmpty();
        return isNobody
                ? change(
                        request,
                        acl.identifierFor(request.identifier(), request.isNegative()),
                        request.change())
                : request;
    }

    /** What must come before the request, so that a former holder of its name keeps their entry. */
    List<Request> makingWay(Request.SetAcl request, AccessControlList acl) {
        boolean hasOwnEntry =
                acl.entries().stream()
                        .anyMatch(it ->
                                it.isNegative() == request.isNegative()
                                        && it.identifier().hasAccountOf(request.identifier()));
        Deque<Request> steps = new ArrayDeque<>();
        Set<AclIdentifier> moved = new HashSet<>(Set.of(request.identifier()));
        Optional<AclEntry> next = hasOwnEntry ? Optional.empty() : sameName(request, acl);
        // The present name of the former holder can have the entry of a further user, who moves
        // first.
        while (next.isPresent() && moved.add(next.get().identifier())) {
            AclIdentifier former = next.get().identifier();
            AclIdentifier renamed = present(former);
            if (renamed.equals(former)) {
                break;
            }
            Request.SetAcl added =
                    change(request, renamed, new RightsChange.Add(next.get().rights()));
            steps.addFirst(added);
            steps.addFirst(change(request, former, NONE));
            next = sameName(added, acl);
        }
        return List.copyOf(steps);
    }

    /**
     * What must follow the request, if its user has further entries under other names.
     *
     * @param acl after the request
     * @param deniedNames as in {@link Actor.Guest#names}
     */
    List<Request> completing(
            Request.SetAcl request, AccessControlList acl, Set<LoginName> deniedNames) {
        List<AclEntry> sameSign =
                acl.entries().stream()
                        .filter(it -> it.isNegative() == request.isNegative())
                        .toList();
        AclIdentifier changed = acl.identifierFor(request.identifier(), request.isNegative());
        Stream<AclIdentifier> all =
                sameSign.stream()
                        .filter(it -> concerns(it, request.identifier(), deniedNames))
                        .map(AclEntry::identifier);
        return switch (request.change()) {
            case RightsChange.Add _ -> List.of();
            case RightsChange.Remove _ ->
                    all.<Request>map(it -> change(request, it, request.change())).toList();
            case RightsChange.Replace(var rights) ->
                    all.filter(it -> rights.isEmpty() || !it.equals(changed))
                            .<Request>map(it -> change(request, it, NONE))
                            .toList();
        };
    }

    private boolean concerns(AclEntry entry, AclIdentifier user, Set<LoginName> deniedNames) {
        if (entry.identifier().hasAccountOf(user)
                || entry.deniedName().filter(deniedNames::contains).isPresent()) {
            return true;
        }
        if (!(entry.identifier() instanceof AclIdentifier.User(var login, var account))) {
            return false;
        }
        if (account.isPresent() && holder(login).equals(account)) {
            return false;
        }
        // An undeletion would bring back the rights of a deleted user who had this name.
        var name = new LoginName(user.name());
        return present(entry.identifier()).name().equals(user.name())
                || (!entry.isNegative()
                        && account.flatMap(this::deleted)
                                .filter(it -> it.names().contains(name))
                                .isPresent());
    }

    private static Optional<AclEntry> sameName(Request.SetAcl request, AccessControlList acl) {
        return acl.entries().stream()
                .filter(it ->
                        it.isNegative() == request.isNegative()
                                && it.identifier().name().equals(request.identifier().name()))
                .findFirst();
    }

    private static Request.SetAcl change(
            Request.SetAcl like, AclIdentifier whom, RightsChange change) {
        return new Request.SetAcl(like.mailbox(), whom, like.isNegative(), change);
    }
}
