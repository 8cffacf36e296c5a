package io.culver.node.admin.domain;

import io.culver.accounts.hosting.HostedDomains;
import io.culver.model.DomainName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Paged;
import io.culver.node.frame.api.Right;
import io.culver.runtime.Parallel;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** One read for each domain. */
@Description(
        name = "domain list",
        audit = "list-domains",
        right = Right.LOOKUP,
        reads = true,
        limitsItself = true,
        text =
                "Lists the domains that were added, with their accounts and the storage allotted to them.")
public record ListDomains(
        @Argument(isInCommand = false, text = Paged.AFTER) Optional<String> after,
        @Argument(isInCommand = false, text = Paged.LIMIT) Optional<Integer> limit)
        implements Operation<DomainTopic, ListDomains.Page>, Paged {
    private static final int AT_ONCE = 32;

    /** In alphabetical order. */
    public record Page(List<Domain> domains, Optional<String> next) {}

    @Override
    public Page run(Call<DomainTopic> on) {
        HostedDomains all = on.topic().domains();
        String start = after.orElse("");
        List<DomainName> names =
                on.caller().hasAllDomains()
                        ? all.names(start, pageSize())
                        : on.caller().domains().stream()
                                .filter(it -> it.value().compareTo(start) > 0)
                                .sorted(Comparator.comparing(DomainName::value))
                                .limit(pageSize())
                                .toList();
        List<Optional<Domain>> found =
                Parallel.map(
                        AT_ONCE, names, name -> all.find(name).map(it -> Domain.of(name, it, on)));
        return new Page(
                found.stream().flatMap(Optional::stream).toList(),
                names.size() < pageSize()
                        ? Optional.empty()
                        : Optional.of(names.getLast().value()));
    }

    @Override
    public void print(Page page, Output out) {
        for (Domain it : page.domains()) {
            out.line(
                    "%s  accounts: %s  storage: %s%s%s",
                    it.domain(),
                    it.accountsText(),
                    it.storageText(),
                    it.suspended() ? "  suspended" : "",
                    it.displayName().map("  "::concat).orElse(""));
        }
    }
}
