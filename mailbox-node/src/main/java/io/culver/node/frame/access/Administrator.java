package io.culver.node.frame.access;

import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.Network;
import io.culver.node.frame.api.Right;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * An administrator as the registry stores them.
 *
 * @param name the key of the row; see {@link Administrators#nameOf} for the name to show
 * @param id tells them from an earlier one of this name
 * @param domains empty for all
 * @param account the id of the account with which they log in to the console
 * @param withoutContent whether they lack the right to read mail; never set before 0.4
 * @param chosenRights if there are any, they replace the usual ones
 * @param networks from which the rights hold; empty for all
 * @param maker with whom the rights end; absent for the operator, and if a version before 0.5 has
 *     added them
 */
public record Administrator(
        LoginName name,
        String id,
        List<DomainName> domains,
        boolean support,
        boolean readOnly,
        Optional<Instant> expires,
        Optional<String> account,
        String tokenHash,
        boolean withoutContent,
        List<Right> chosenRights,
        List<Network> networks,
        Optional<Maker> maker) {
    /**
     * In the place of the hash, for support that was appointed without a token, and after a
     * revocation.
     */
    static final String NO_TOKEN = "none";

    /** The administrator who has passed rights on. The name finds their row, and the id decides. */
    public record Maker(LoginName name, String id) {}

    public Administrator {
        domains = List.copyOf(domains);
    }

    public Set<Right> rights() {
        Set<Right> rights = EnumSet.of(Right.LOGIN, Right.TOKEN, Right.LOOKUP);
        if (!chosenRights.isEmpty()) {
            rights.addAll(chosenRights);
            return rights;
        }
        rights.addAll(List.of(Right.SESSIONS, Right.MAIL));
        if (!support) {
            rights.add(Right.ACCOUNTS);
        }
        if (!support && !withoutContent) {
            rights.add(Right.CONTENT);
        }
        if (!support && domains.isEmpty()) {
            rights.add(Right.SYSTEM);
        }
        return rights;
    }

    Administrator with(String otherHash, Optional<Instant> otherEnd) {
        return copy(domains, otherEnd, account, otherHash, maker);
    }

    Administrator madeBy(Optional<Maker> other) {
        return copy(domains, expires, account, tokenHash, other);
    }

    Optional<AccountId> accountId() {
        return account.map(it -> new AccountId(UUID.fromString(it)));
    }

    Administrator withoutAccount() {
        return copy(domains, expires, Optional.empty(), tokenHash, maker);
    }

    /** Empty if it was their only domain, as an empty list would stand for all. */
    Optional<Administrator> without(DomainName domain) {
        List<DomainName> others = domains.stream().filter(it -> !it.equals(domain)).toList();
        return others.isEmpty() ? Optional.empty() : Optional.of(in(others));
    }

    private Administrator in(List<DomainName> others) {
        return copy(others, expires, account, tokenHash, maker);
    }

    /** A copy with these values; the others stay. */
    private Administrator copy(
            List<DomainName> domains,
            Optional<Instant> expires,
            Optional<String> account,
            String tokenHash,
            Optional<Maker> maker) {
        return new Administrator(
                name,
                id,
                domains,
                support,
                readOnly,
                expires,
                account,
                tokenHash,
                withoutContent,
                chosenRights,
                networks,
                maker);
    }

    boolean isOfficer() {
        return chosenRights.contains(Right.HOLDS);
    }

    Maker asMaker() {
        return new Maker(name, id);
    }

    /**
     * Whether they are a user who supports one domain. Then they belong to it, and to their
     * account.
     */
    boolean isAppointment() {
        return support && domains.size() == 1 && account.isPresent();
    }

    boolean admits(Optional<InetSocketAddress> client) {
        return networks.isEmpty()
                || client.filter(at ->
                                networks.stream().anyMatch(it -> it.contains(at.getAddress())))
                        .isPresent();
    }

    /** Whether an administrator of this domain may dismiss them. */
    boolean isSupportOf(DomainName domain) {
        return support && domains.equals(List.of(domain));
    }
}
