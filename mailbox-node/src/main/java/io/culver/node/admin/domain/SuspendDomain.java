package io.culver.node.admin.domain;

import io.culver.accounts.hosting.HostedDomains;
import io.culver.model.DomainName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/** Fails with {@code NO_SUCH_ACCOUNT} if the domain was not added; {@code LIMIT}. */
@Description(
        name = "domain suspend",
        audit = "suspend-domain",
        right = Right.SYSTEM,
        text = {
            "Refuses all logins to the accounts of a domain, and ends their sessions.",
            "Nothing is deleted. New mail is stored, but filters neither forward nor answer it."
        })
public record SuspendDomain(
        @Argument(label = "DOMAIN", text = DomainChange.DOMAIN) DomainName domain)
        implements Operation<DomainTopic, Operation.Done> {
    @Override
    public Done run(Call<DomainTopic> on) {
        if (on.topic().domains().find(domain).isEmpty()) {
            throw HostedDomains.unknown();
        }
        on.topic().suspended().suspend(domain);
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("domain %s suspended", domain);
    }
}
