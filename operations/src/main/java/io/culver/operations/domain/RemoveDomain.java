package io.culver.operations.domain;

import io.culver.accounts.domains.HostedDomains;
import io.culver.mailbox.event.Receivers;
import io.culver.mailbox.event.domain.EventReceiver;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.operations.access.Administrator;
import io.culver.operations.access.Administrators;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;
import java.util.List;
import java.util.Optional;

/** Deletes no account. */
@Description(
        name = "domain remove",
        right = Right.SYSTEM,
        takesLong = true,
        text =
                "Removes the standard quota, the limits and the receivers of a domain. Its accounts and administrators stay.")
public record RemoveDomain(
        @Argument(label = "DOMAIN", text = DomainChange.DOMAIN) DomainName domain)
        implements Operation<RemoveDomain.Removed> {
    /**
     * The outcome.
     *
     * @param existed false if there was no such domain
     * @param receivers those that were removed
     * @param administrators those who keep their rights in it
     */
    public record Removed(
            boolean existed, List<String> receivers, List<LoginName> administrators) {}

    @Override
    public Audit audit() {
        return Audit.of("remove-domain").withDomain(domain);
    }

    @Override
    public Removed run(Services on) {
        // First, or they would get the events of the domain's next owner.
        Receivers receivers = on.get(Receivers.class);
        List<EventReceiver.Name> own =
                receivers.names(it -> it.name().domain().equals(Optional.of(domain)));
        own.forEach(receivers::remove);
        return new Removed(
                on.get(HostedDomains.class).remove(domain),
                own.stream().map(EventReceiver.Name::value).toList(),
                on.get(Administrators.class).of(domain).stream().map(Administrator::name).toList());
    }

    @Override
    public void print(Removed result, Output out) {
        out.line(
                result.existed() ? "domain %s removed; its accounts stay" : "there is no domain %s",
                domain);
        result.receivers().forEach(it -> out.line("receiver %s removed", it));
        result.administrators()
                .forEach(it ->
                        out.note(
                                "administrator "
                                        + it
                                        + " keeps the rights in this domain: see administrator remove"));
    }
}
