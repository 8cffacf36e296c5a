package io.culver.node.access;

import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.node.api.Right;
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
        boolean withoutContent) {
    public Administrator {
        domains = List.copyOf(domains);
    }

    public Set<Right> rights() {
        Set<Right> rights =
                EnumSet.of(Right.LOGIN, Right.TOKEN, Right.LOOKUP, Right.SESSIONS, Right.MAIL);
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
                name, id, domains, support, readOnly, otherEnd, account, otherHash, withoutContent);
    }
}
