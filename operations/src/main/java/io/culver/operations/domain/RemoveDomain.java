package io.culver.operations.domain;

import io.culver.accounts.domains.HostedDomains;
import io.culver.model.DomainName;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;

/** Deletes no account. */
@Description(
        name = "domain remove",
        right = Right.SYSTEM,
        takesLong = true,
        text =
                "Removes the standard quota and the limits of a domain. Its accounts and administrators stay.")
public record RemoveDomain(
        @Argument(label = "DOMAIN", text = DomainChange.DOMAIN) DomainName domain)
        implements Operation<RemoveDomain.Removed> {
    /**
     * The outcome.
     *
     * @param existed false if there was nothing to remove
     */
    public record Removed(boolean existed) {}

    @Override
    public Audit audit() {
        return Audit.of("remove-domain").withDomain(domain);
    }

    @Override
    public Removed run(Services on) {
        return new Removed(on.get(HostedDomains.class).remove(domain));
    }

    @Override
    public void print(Removed result, Output out) {
        out.line(
                result.existed() ? "domain %s removed; its accounts stay" : "there is no domain %s",
                domain);
    }
}
