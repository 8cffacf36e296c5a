package io.culver.operations.domain;

import io.culver.accounts.domain.Ledger;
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
import java.util.stream.Collectors;

/** Reads all administrators, but no account. */
@Description(
        name = "domain show",
        right = Right.LOOKUP,
        reads = true,
        text =
                "Shows a domain with its limits, what its accounts take of them, and its administrators.")
public record ShowDomain(@Argument(label = "DOMAIN", text = DomainChange.DOMAIN) DomainName domain)
        implements Operation<ShowDomain.Shown> {
    /**
     * A domain and who looks after it.
     *
     * @param administrators those who have the domain by its name
     * @param receivers of its events
     */
    public record Shown(Domain domain, List<LoginName> administrators, List<String> receivers) {}

    @Override
    public Audit audit() {
        return Audit.of("show-domain").withDomain(domain);
    }

    @Override
    public Shown run(Services on) {
        Ledger ledger =
                on.get(HostedDomains.class).find(domain).orElseThrow(HostedDomains::unknown);
        return new Shown(
                Domain.of(domain, ledger, on),
                on.get(Administrators.class).of(domain).stream().map(Administrator::name).toList(),
                on
                        .get(Receivers.class)
                        .names(it -> it.name().domain().equals(Optional.of(domain)))
                        .stream()
                        .map(EventReceiver.Name::value)
                        .toList());
    }

    @Override
    public void print(Shown shown, Output out) {
        shown.domain().print(out);
        out.line(
                "administrators: %s",
                shown.administrators().stream()
                        .map(LoginName::value)
                        .collect(Collectors.joining(" ")));
        if (!shown.receivers().isEmpty()) {
            out.line("receivers: %s", String.join(" ", shown.receivers()));
        }
    }
}
