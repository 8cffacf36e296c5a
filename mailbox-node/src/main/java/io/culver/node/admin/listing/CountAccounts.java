package io.culver.node.admin.listing;

import io.culver.accounts.hosting.ledger.Ledger;
import io.culver.model.DomainName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Paged;
import io.culver.node.frame.api.Right;
import java.util.List;
import java.util.Optional;

/** Reads one row for each domain that was added, and otherwise a bounded number of accounts. */
@Description(
        name = "account count",
        audit = "count-accounts",
        right = Right.LOOKUP,
        reads = true,
        limitsItself = true,
        text =
                "Counts the accounts: exactly in domains that were added, and otherwise up to 1,000.")
public record CountAccounts(
        @Argument(option = "--domain", label = "DOMAIN", text = "Only accounts of this domain.")
                Optional<DomainName> domain)
        implements Operation<ListingTopic, CountAccounts.Counted> {
    /** Unless it is exact, there may be more. */
    public record Counted(long accounts, boolean exact) {}

    @Override
    public Counted run(Call<ListingTopic> on) {
        var walk = new AccountWalk(on, domain);
        List<Ledger> ledgers =
                walk.domains().stream()
                        .flatMap(it -> on.topic().domains().find(it).stream())
                        .filter(it -> !it.isCounting())
                        .toList();
        if (!ledgers.isEmpty() && ledgers.size() == walk.domains().size()) {
            return new Counted(ledgers.stream().mapToLong(it -> it.tally().accounts()).sum(), true);
        }
        AccountWalk.Found found =
                walk.read(
                        Optional.empty(),
                        Paged.MOST + 1,
                        new AccountFilter(ListAccounts.of(domain), on));
        return new Counted(found.entries().size(), found.next().isEmpty());
    }

    @Override
    public void print(Counted counted, Output out) {
        out.line("%d%s", counted.accounts(), counted.exact() ? "" : " or more");
    }
}
