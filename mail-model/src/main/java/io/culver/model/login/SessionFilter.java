package io.culver.model.login;

import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import java.util.Set;

/** Selects sessions at all front ends. */
public sealed interface SessionFilter {
    /** All sessions. */
    record All() implements SessionFilter {}

    /** The sessions of an account, and those in which its user acts for others. */
    record OfAccount(AccountId account) implements SessionFilter {}

    /**
     * The sessions that logged in to an account with one of its credentials, and all those in which
     * its user acts for others.
     */
    record OfCredential(AccountId account, String credential) implements SessionFilter {}

    /**
     * The sessions of the users in some domains.
     *
     * @param withoutDomain whether users without a domain are selected, too
     */
    record OfDomains(Set<DomainName> domains, boolean withoutDomain) implements SessionFilter {
        public OfDomains {
            if (domains.isEmpty()) {
                throw new IllegalArgumentException("no domain is selected");
            }
            domains = Set.copyOf(domains);
        }

        /** The same sessions, in the form that is sent to front ends. */
        public Range asRange() {
            return new Range("", Integer.MAX_VALUE, domains, withoutDomain);
        }
    }

    /** The session of this name. */
    record Named(String session) implements SessionFilter {}

    /**
     * The first sessions in the order of their names, for a page of a list.
     *
     * @param from the lowest name
     * @param limit the most sessions of each front end
     * @param domains those of the users; empty for all
     * @param withoutDomain whether users without a domain are selected, too
     */
    record Range(String from, int limit, Set<DomainName> domains, boolean withoutDomain)
            implements SessionFilter {
        public boolean includes(LoginName user, String session) {
            return session.compareTo(from) >= 0
                    && (domains.isEmpty()
                            || DomainName.of(user).map(domains::contains).orElse(withoutDomain));
        }
    }

    /** Whether this selects a session. */
    default boolean matches(Identity identity, String session) {
        return switch (this) {
            case All() -> true;
            case OfAccount(var account) ->
                    account.equals(identity.account()) || identity.isActing(account);
            case OfCredential(var account, var credential) ->
                    (account.equals(identity.account()) && credential.equals(identity.credential()))
                            || identity.isActing(account);
            case OfDomains some -> some.asRange().includes(identity.user(), session);
            case Named(var name) -> name.equals(session);
            case Range range -> range.includes(identity.user(), session);
        };
    }
}
