package io.culver.node.frame.api;

import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.Set;

/**
 * Who calls an operation. An administrator who has logged in to the console with an account is a
 * user, too.
 *
 * @param key finds the caller again, such as for a task; no secret
 * @param name absent for the operator
 * @param account the caller's own
 * @param domains in which the rights hold; empty for all
 * @param address of the client
 * @param proof what the user must do for a change that gives lasting access
 * @param isByLink whether a login link has let them in, so that they may not be the user
 * @param owesPassword whether they must choose a new password before anything else
 */
public record Caller(
        String key,
        Optional<LoginName> name,
        Optional<AccountId> account,
        Set<Right> rights,
        Set<DomainName> domains,
        boolean isReadOnly,
        Optional<InetSocketAddress> address,
        Proof proof,
        boolean isByLink,
        boolean owesPassword) {
    /** How a user shows that it is still they who sit at the browser. */
    public enum Proof {
        PASSWORD,
        /** They have no password here. */
        NEW_LOGIN,
        /** They have just logged in anew. */
        GIVEN
    }

    /** The owner of the data directory, on a machine with a mailbox node. */
    public static final Caller OPERATOR =
            new Caller(
                    "operator",
                    Optional.empty(),
                    Optional.empty(),
                    Set.of(Right.values()),
                    Set.of(),
                    false,
                    Optional.empty());

    /** A client without a token. */
    public static final Caller NOBODY =
            new Caller(
                    "nobody",
                    Optional.empty(),
                    Optional.empty(),
                    Set.of(Right.LOGIN),
                    Set.of(),
                    false,
                    Optional.empty());

    public Caller {
        rights = Set.copyOf(rights);
        domains = Set.copyOf(domains);
    }

    public Caller(
            String key,
            Optional<LoginName> name,
            Optional<AccountId> account,
            Set<Right> rights,
            Set<DomainName> domains,
            boolean isReadOnly,
            Optional<InetSocketAddress> address) {
        this(
                key,
                name,
                account,
                rights,
                domains,
                isReadOnly,
                address,
                Proof.PASSWORD,
                false,
                false);
    }

    public boolean isOperator() {
        return key.equals(OPERATOR.key);
    }

    /** Whether the caller has rights over other accounts than their own. */
    public boolean isAdministrator() {
        return rights.contains(Right.LOOKUP);
    }

    public boolean hasAllDomains() {
        return isAdministrator() && domains.isEmpty();
    }

    public boolean has(DomainName domain) {
        return hasAllDomains() || domains.contains(domain);
    }

    public boolean owns(AccountId other) {
        return account.equals(Optional.of(other));
    }

    public Caller at(Optional<InetSocketAddress> client) {
        return copy(client, proof, isByLink);
    }

    public Caller with(Proof needed) {
        return copy(address, needed, isByLink);
    }

    public Caller byLink() {
        return copy(address, proof, true);
    }

    /** A copy with these values; the others stay. */
    private Caller copy(Optional<InetSocketAddress> address, Proof proof, boolean isByLink) {
        return new Caller(
                key,
                name,
                account,
                rights,
                domains,
                isReadOnly,
                address,
                proof,
                isByLink,
                owesPassword);
    }

    /** This user until they have a new password: without the rights of an administrator. */
    public Caller owingPassword() {
        Set<Right> own = Set.of(Right.LOGIN, Right.TOKEN);
        return new Caller(key, name, account, own, Set.of(), false, address, proof, isByLink, true);
    }
}
