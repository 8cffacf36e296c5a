package io.culver.node.admin.domain;

import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailServers;
import io.culver.model.PublicServer;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.Optional;

/** Reads nothing from the store, so its answer reveals no account and no domain. */
@Description(
        name = "console servers",
        audit = "show-servers",
        right = Right.LOGIN,
        reads = true,
        isForConsole = true,
        text = "Returns the servers that mail clients use for an address.")
public record ShowServers(
        @Argument(text = "An address, or a name in the default domain.") String address)
        implements Operation<DomainTopic, ShowServers.Shown> {
    /**
     * The result.
     *
     * @param servers absent unless they are configured, and the address has a domain
     */
    public record Shown(Optional<DomainName> domain, Optional<MailServers> servers) {}

    @Override
    public Shown run(Call<DomainTopic> on) {
        Optional<DomainName> domain = domain(on);
        return new Shown(domain, on.topic().console().servers().flatMap(it -> domain.map(it::of)));
    }

    private Optional<DomainName> domain(Call<DomainTopic> on) {
        try {
            return on.topic()
                    .domains()
                    .domainOf(new LoginName(address.replaceFirst("(?s)^.*@", "a@")))
                    .filter(PublicServer::isInDns);
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    @Override
    public void print(Shown shown, Output out) {}
}
