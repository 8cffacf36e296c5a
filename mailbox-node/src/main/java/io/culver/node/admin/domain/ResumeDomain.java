package io.culver.node.admin.domain;

import io.culver.accounts.hosting.HostedDomains;
import io.culver.model.DomainName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/** The domain's own administrators cannot do this. */
@Description(
        name = "domain resume",
        audit = "resume-domain",
        right = Right.SYSTEM,
        text = "Ends the suspension of a domain. Accounts that were disabled one by one stay so.")
public record ResumeDomain(
        @Argument(label = "DOMAIN", text = DomainChange.DOMAIN) DomainName domain)
        implements Operation<DomainTopic, Operation.Done> {
    @Override
    public Done run(Call<DomainTopic> on) {
        on.topic().suspended().check();
        if (!on.topic().suspended().contains(domain)
                && on.topic().domains().find(domain).isEmpty()) {
            throw HostedDomains.unknown();
        }
        on.topic().suspended().resume(domain);
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("domain %s resumed", domain);
    }
}
