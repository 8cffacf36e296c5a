package io.culver.node.feature.past.history;

import io.culver.accounts.directory.Groups;
import io.culver.mailbox.domain.AccountState;
import io.culver.model.AccountId;
import io.culver.model.AclIdentifier;
import io.culver.model.LoginName;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the names of the guests of one account, as entries have only their ids. */
public final class Authors {
    /** The users in groups with which mailboxes are shared. */
    private final Map<AccountId, LoginName> members = new HashMap<>();

    public Authors(AccountState now, Groups groups) {
        now.mailboxes().stream()
                .flatMap(it -> it.acl().groups().stream())
                .distinct()
                .forEach(group -> members.putAll(groups.accounts(group)));
    }

    public Author of(PastChange change) {
        Optional<AccountId> guest = Author.guestOf(change.entry());
        return new Author(
                change.entry().origin(), guest, guest.flatMap(it -> name(change.before(), it)));
    }

    /** The login name by which the account was shared with the user, or their present one. */
    private Optional<LoginName> name(AccountState then, AccountId guest) {
        return then.mailboxes().stream()
                .flatMap(it -> it.acl().entries().stream())
                .flatMap(it ->
                        it.identifier() instanceof AclIdentifier.User(var login, var account)
                                        && account.equals(Optional.of(guest))
                                ? Stream.of(login)
                                : Stream.empty())
                .findFirst()
                .or(() -> Optional.ofNullable(members.get(guest)));
    }
}
