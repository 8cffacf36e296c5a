package io.culver.node.domain;

import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.node.api.Argument;
import io.culver.node.api.Audit;
import io.culver.node.api.Call;
import io.culver.node.api.Description;
import io.culver.node.api.Operation;
import io.culver.node.api.Output;
import io.culver.node.api.Right;
import io.culver.node.event.domain.EventReceiver;
import java.util.List;

/** Deletes no account. */
@Description(
        name = "domain remove",
        right = Right.SYSTEM,
        takesLong = true,
        text = {
            "Removes the standard quota, the limits, the brand, the audit lines and the receivers of a domain. Its accounts stay.",
            "Its administrators and its support lose it. Those who have no other domain are removed."
        })
public record RemoveDomain(
        @Argument(label = "DOMAIN", text = DomainChange.DOMAIN) DomainName domain)
        implements Operation<DomainTopic, RemoveDomain.Removed> {
    /**
     * The outcome.
     *
     * @param existed false if there was no such domain
     * @param receivers those that were removed
     * @param administrators those who have lost their rights in it
     */
    public record Removed(
            boolean existed, List<String> receivers, List<LoginName> administrators) {}

    @Override
    public Audit audit() {
        return Audit.of("remove-domain").withDomain(domain);
    }

    @Override
    public Removed run(Call<DomainTopic> on) {
        // First, or they would get the accounts and events of the domain's next owner.
        List<LoginName> administrators = on.topic().dismissals().takeAway(domain);
        List<EventReceiver.Name> own = on.topic().events().removeAll(domain);
        on.topic().brands().delete(domain);
        on.topic().audit().journal(domain).delete();
        return new Removed(
                on.topic().domains().remove(domain),
                own.stream().map(EventReceiver.Name::value).toList(),
                administrators);
    }

    @Override
    public void print(Removed result, Output out) {
        out.line(
                result.existed() ? "domain %s removed; its accounts stay" : "there is no domain %s",
                domain);
        result.receivers().forEach(it -> out.line("receiver %s removed", it));
        result.administrators().forEach(it -> out.line("administrator %s has lost the domain", it));
    }
}
