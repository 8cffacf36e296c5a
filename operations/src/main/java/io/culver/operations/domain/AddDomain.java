package io.culver.operations.domain;

import io.culver.accounts.domain.DomainSettings;
import io.culver.accounts.domains.HostedDomains;
import io.culver.model.DomainName;
import io.culver.operations.account.QuotaAmount;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;
import io.culver.operations.api.Warns;
import java.util.List;
import java.util.Optional;

/** Counts the accounts that the domain has already. */
@Description(
        name = "domain add",
        right = Right.SYSTEM,
        takesLong = true,
        text = {
            "Adds a domain, with a standard quota for its accounts and limits for all of them.",
            "Its existing accounts must be within the limits. The first domain that is added takes longer, as all accounts are indexed. An interrupted command can be run again."
        })
public record AddDomain(
        @Argument(label = "DOMAIN", text = DomainChange.DOMAIN) DomainName domain,
        @Argument(option = "--display-name", label = "TEXT", text = DomainChange.DISPLAY_NAME)
                Optional<String> displayName,
        @Argument(option = "--storage", label = "OCTETS", text = DomainChange.STORAGE)
                Optional<QuotaAmount> storage,
        @Argument(option = "--messages", label = "COUNT", text = DomainChange.MESSAGES)
                Optional<QuotaAmount> messages,
        @Argument(option = "--mailboxes", label = "COUNT", text = DomainChange.MAILBOXES)
                Optional<QuotaAmount> mailboxes,
        @Argument(option = "--max-accounts", label = "COUNT", text = DomainChange.MAX_ACCOUNTS)
                Optional<QuotaAmount> maxAccounts,
        @Argument(option = "--max-storage", label = "OCTETS", text = DomainChange.MAX_STORAGE)
                Optional<QuotaAmount> maxStorage)
        implements Warns, Operation<Domain> {
    public AddDomain {
        var _ = DomainChange.of(displayName, storage, messages, mailboxes, maxAccounts, maxStorage);
    }

    @Override
    public List<String> warnings() {
        return QuotaAmount.doubts(storage, messages, mailboxes);
    }

    @Override
    public Audit audit() {
        return Audit.of("add-domain").withDomain(domain);
    }

    @Override
    public Domain run(Services on) {
        DomainSettings settings =
                DomainChange.of(displayName, storage, messages, mailboxes, maxAccounts, maxStorage)
                        .applyTo(DomainSettings.NONE);
        return Domain.of(domain, on.get(HostedDomains.class).add(domain, settings), on);
    }

    @Override
    public void print(Domain added, Output out) {
        out.line("domain %s added; accounts: %s", domain, added.accountsText());
    }
}
