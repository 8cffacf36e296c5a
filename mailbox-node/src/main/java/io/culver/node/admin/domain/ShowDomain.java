package io.culver.node.admin.domain;

import io.culver.accounts.hosting.HostedDomains;
import io.culver.accounts.hosting.ledger.Ledger;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.node.feature.webhook.domain.EventReceiver;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads nothing of other domains. */
@Description(
        name = "domain show",
        audit = "show-domain",
        right = Right.LOOKUP,
        reads = true,
        text =
                "Shows a domain with its limits, what its accounts take of them, and its administrators.")
public record ShowDomain(@Argument(label = "DOMAIN", text = DomainChange.DOMAIN) DomainName domain)
        implements Operation<DomainTopic, ShowDomain.Shown> {
    /**
     * A domain and who looks after it.
     *
     * @param administrators those who have the domain by its name
     * @param receivers of its events
     */
    public record Shown(
            Domain domain,
            List<LoginName> administrators,
            List<String> receivers,
            Optional<Brands.Brand> brand) {}

    @Override
    public Shown run(Call<DomainTopic> on) {
        Ledger ledger = on.topic().domains().find(domain).orElseThrow(HostedDomains::unknown);
        on.topic().suspended().check(); // another node may have just changed it
        return new Shown(
                Domain.of(domain, ledger, on),
                on.topic().administrators().namesOf(domain),
                on.topic().events().receivers().of(Set.of(domain)).stream()
                        .map(EventReceiver::name)
                        .map(EventReceiver.Name::value)
                        .toList(),
                on.topic().brands().find(domain));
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
