package io.culver.node.frame.audit;

import io.culver.accounts.directory.Groups;
import io.culver.accounts.directory.LoginsByAccountId;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.owner.CallOrigin;
import io.culver.mailbox.owner.LogReceiver;
import io.culver.model.AccountId;
import io.culver.model.AclEntry;
import io.culver.model.AclIdentifier;
import io.culver.model.Actor;
import io.culver.model.LoginName;
import io.culver.model.Origin;
import io.culver.model.login.Identity;
import io.culver.model.login.PastNames;
import io.culver.node.frame.audit.TrailAuthor.Role;
import java.net.InetAddress;
import java.util.Optional;

/** Finds the author of a change from the origin of its call. */
record TrailAuthors(LoginsByAccountId names, Groups groups) {
    TrailAuthor of(AccountId account, LogReceiver.Decided step) {
        if (step.origin() instanceof Origin.Login
                && step.entry().actor() instanceof Actor.Guest guest) {
            return TrailAuthor.of(Role.GUEST, nameOf(guest, step.before()));
        }
        return of(account, step.origin(), step.consoleUser());
    }

    TrailAuthor of(AccountId account, Origin origin, Optional<CallOrigin.ConsoleUser> user) {
        return switch (origin) {
            case Origin.Login login -> ofLogin(login);
            case Origin.Operator _
                    when user.filter(it -> it.account().equals(account)).isPresent() ->
                    TrailAuthor.user(user.orElseThrow().address(), Optional.empty());
            case Origin.Operator(var by, var isUser, _, _) ->
                    isUser ? TrailAuthor.of(Role.GUEST, by) : TrailAuthor.administrator(by);
            case Origin.Delivery _, Origin.Filter _, Origin.Unknown _ ->
                    TrailAuthor.of(Role.SERVER, Optional.empty());
        };
    }

    private TrailAuthor ofLogin(Origin.Login login) {
        Optional<AccountId> acting = Identity.actingAccountIn(login.credential());
        if (acting.isPresent()) {
            return TrailAuthor.of(Role.ACTING_USER, recordedName(acting.get()));
        }
        Origin.Client client = login.client();
        return TrailAuthor.user(
                client.address().map(InetAddress::getHostAddress), Optional.of(client.program()));
    }

    /**
     * The directory cannot be searched by id, but the share that admits a guest usually leads to
     * their name.
     */
    private Optional<LoginName> nameOf(Actor.Guest guest, AccountState state) {
        return recordedName(guest.account()).or(() -> sharedName(guest, state));
    }

    private Optional<LoginName> sharedName(Actor.Guest guest, AccountState state) {
        return state.mailboxes().stream()
                .flatMap(it -> it.acl().entries().stream())
                .map(AclEntry::identifier)
                .filter(it -> it.includes(guest))
                .distinct()
                .flatMap(it -> nameIn(it, guest).stream())
                .findFirst();
    }

    private Optional<LoginName> nameIn(AclIdentifier identifier, Actor.Guest guest) {
        return switch (identifier) {
            case AclIdentifier.User user -> Optional.of(user.login());
            case AclIdentifier.Group(var group) ->
                    Optional.ofNullable(groups.accounts(group).get(guest.account()));
            case AclIdentifier.Anyone _ -> Optional.empty();
        };
    }

    private Optional<LoginName> recordedName(AccountId account) {
        return names.find(account).map(PastNames::current);
    }
}
