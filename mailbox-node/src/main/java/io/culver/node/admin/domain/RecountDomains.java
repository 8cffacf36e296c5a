package io.culver.node.admin.domain;

import io.culver.model.DomainName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads the whole directory once. */
@Description(
        name = "domain recount",
        right = Right.SYSTEM,
        task = true,
        text = {
            "Indexes and counts the accounts of domains anew.",
            "Needed after a backup of a cluster was restored, or the default domain has changed. While a domain with limits is counted, it takes no further account or storage."
        })
public record RecountDomains(
        @Argument(label = "DOMAIN", text = "Only this domain.") Optional<DomainName> domain)
        implements Operation.WithProgress<DomainTopic, RecountDomains.Recounted> {
    /**
     * The outcome.
     *
     * @param domains 0 until the work has ended
     */
    public record Recounted(long domains) {}

    @Override
    public Audit audit() {
        Audit audit = Audit.of("recount-domains");
        return domain.map(audit::withDomain).orElse(audit);
    }

    @Override
    public Recounted run(Call<DomainTopic> on, Consumer<Recounted> progress) {
        return new Recounted(
                on.topic().domains().recount(domain, () -> progress.accept(new Recounted(0))));
    }

    @Override
    public void print(Recounted result, Output out) {
        out.line("domains counted: %d", result.domains());
    }
}
