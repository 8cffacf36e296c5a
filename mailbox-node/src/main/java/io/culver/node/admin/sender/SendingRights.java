package io.culver.node.admin.sender;

import io.culver.accounts.credential.AppPasswords;
import io.culver.accounts.directory.NameForms;
import io.culver.accounts.directory.SenderRule;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.login.Identity;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Who may send, and under which addresses. The relay trusts the node, so it checks neither. */
public record SendingRights(
        AccountDirectory directory,
        NameForms forms,
        AppPasswords appPasswords,
        SenderRule rule,
        Delegates delegates) {

    /** Fails with {@code PERMISSION_DENIED} if the account has lost the name of the login. */
    public DirectoryEntry entry(Identity login) {
        return directory
                .find(login.user())
                .filter(it -> it.account().equals(login.account()) && !it.isDisabled())
                .orElseThrow(() ->
                        new MailException(
                                MailError.PERMISSION_DENIED,
                                "The account was renamed or disabled: log in again"));
    }

    /**
     * Those that have an identity: the user's own, and then those of the accounts for which they
     * send.
     */
    public List<String> addresses(Identity login) {
        return addresses(entry(login));
    }

    public List<String> addresses(DirectoryEntry user) {
        return Stream.concat(Stream.of(user), delegates.owners(user.account()).stream())
                .flatMap(it -> ownAddresses(it).stream())
                .toList();
    }

    /** Those of another account; none unless the user is its delegate. */
    public List<String> addresses(Identity login, AccountId owner) {
        return delegates.owners(login.account()).stream()
                .filter(it -> it.account().equals(owner))
                .flatMap(it -> ownAddresses(it).stream())
                .toList();
    }

    /** The login name and the aliases, without a catch-all. */
    public List<String> ownAddresses(DirectoryEntry entry) {
        return Stream.concat(
                        Stream.of(entry.login()),
                        entry.aliases().stream().sorted(Comparator.comparing(LoginName::value)))
                .flatMap(it ->
                        forms.of(it).stream()
                                .filter(form -> form.value().indexOf('@') > 0)
                                .limit(1))
                // A name without a domain has the default one, unless another account has that
                // form.
                .filter(it -> entry.names().contains(it) || directory.find(it).isEmpty())
                .map(LoginName::value)
                .filter(it -> !it.startsWith("*@"))
                .distinct()
                .toList();
    }

    /** Those who act for a user, such as a program that moves mail, may not. */
    public boolean maySend(Identity login) {
        return !login.isReadOnly()
                && (Set.of(Identity.PASSWORD, Identity.TOKEN).contains(login.credential())
                        || appPasswords.list(login.account()).stream()
                                .anyMatch(it ->
                                        it.id().equals(login.credential())
                                                && it.terms().access().sendsMail()));
    }

    /** See {@link SenderRule}. */
    public boolean allows(Identity login, String address) {
        return rule.allows(login.account(), address);
    }
}
