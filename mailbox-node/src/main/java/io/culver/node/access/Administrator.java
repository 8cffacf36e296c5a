package io.culver.node.access;

import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.Network;
import io.culver.node.api.Right;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An administrator as the registry stores them.
 *
 * @param id tells them from an earlier one of this name
 * @param domains empty for all
 * @param account the id of the account with which they log in to the console
 * @param withoutContent whether they lack the right to read mail; never set before 0.4
 * @param chosenRights if there are any, they replace the usual ones
 * @param networks from which the rights hold; empty for all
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
        List<Network> networks) {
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
        return new Administrator(
                name,
                id,
                domains,
                support,
                readOnly,
                otherEnd,
                account,
                otherHash,
                withoutContent,
                chosenRights,
                networks);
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
