package io.culver.http.console.page;

import io.culver.http.console.frame.Failure;
import io.culver.http.console.frame.Visit;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.admin.domain.ShowDomain;
import io.culver.node.admin.listing.ListAccounts;
import java.util.List;
import java.util.Optional;

/** A new name for an account, as an administrator types it. */
final class TypedAddress {
    private TypedAddress() {}

    /** The administrator of one domain may leave the domain out. */
    static LoginName completed(Visit visit, String text) {
        List<DomainName> own = visit.caller().orElseThrow().domains();
        return new LoginName(
                own.size() == 1 && !text.contains("@") ? text + "@" + own.getFirst() : text);
    }

    /** Refuses a name outside the caller's domains. */
    static LoginName in(Visit visit, String field) {
        List<DomainName> own = visit.caller().orElseThrow().domains();
        LoginName name = visit.form().requiredTyped(field, it -> completed(visit, it));
        if (!own.isEmpty() && DomainName.of(name).filter(own::contains).isEmpty()) {
            throw Failure.in(field, "accounts.not-your-domain").refusal();
        }
        return name;
    }

    /**
     * The same for a login name. An unknown domain needs the tick of the template {@code vouch}.
     */
    static LoginName inKnownDomain(Visit visit, String field) {
        LoginName name = in(visit, field);
        boolean isVouchedFor =
                visit.form().has("newDomain") || !visit.caller().orElseThrow().domains().isEmpty();
        if (!isVouchedFor && DomainName.of(name).filter(it -> !isKnown(visit, it)).isPresent()) {
            throw Failure.in(field, "accounts.unknown-domain").refusal();
        }
        return name;
    }

    private static boolean isKnown(Visit visit, DomainName domain) {
        try {
            visit.run(new ShowDomain(domain));
            return true;
        } catch (MailException refusal) {
            refusal.rethrowUnless(MailError.NO_SUCH_ACCOUNT);
            return !visit.run(ListAccounts.of(Optional.of(domain))).accounts().isEmpty();
        }
    }
}
