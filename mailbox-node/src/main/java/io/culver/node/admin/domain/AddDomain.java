package io.culver.node.admin.domain;

import io.culver.accounts.hosting.HostedDomains;
import io.culver.accounts.hosting.ledger.DomainSettings;
import io.culver.accounts.hosting.ledger.Ledger;
import io.culver.model.DomainName;
import io.culver.node.admin.account.QuotaAmount;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.Warns;
import io.culver.runtime.schedule.Step;
import java.util.List;
import java.util.Optional;

/** Counts the accounts that the domain has already. */
@Description(
        name = "domain add",
        audit = "add-domain",
        right = Right.SYSTEM,
        task = true,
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
                Optional<QuotaAmount> maxStorage,
        @Argument(option = "--background", text = Operation.BACKGROUND) boolean background)
        implements Warns, Operation<DomainTopic, Domain> {
    public AddDomain {
        var _ = DomainChange.of(displayName, storage, messages, mailboxes, maxAccounts, maxStorage);
    }

    /** A call that is no task. */
    public AddDomain(
            DomainName domain,
            Optional<String> displayName,
            Optional<QuotaAmount> storage,
            Optional<QuotaAmount> messages,
            Optional<QuotaAmount> mailboxes,
            Optional<QuotaAmount> maxAccounts,
            Optional<QuotaAmount> maxStorage) {
        this(domain, displayName, storage, messages, mailboxes, maxAccounts, maxStorage, false);
    }

    @Override
    public boolean isTask() {
        return background;
    }

    @Override
    public List<String> warnings() {
        return QuotaAmount.doubts(storage, messages, mailboxes);
    }

    @Override
    public Domain run(Call<DomainTopic> on) {
        DomainSettings settings =
                DomainChange.of(displayName, storage, messages, mailboxes, maxAccounts, maxStorage)
                        .applyTo(DomainSettings.NONE);
        HostedDomains domains = on.topic().domains();
        // The resume point says that an earlier attempt has begun to add it.
        Ledger added =
                on.task()
                        .kept(Done.class)
                        .flatMap(_ -> domains.find(domain))
                        .orElseGet(() ->
                                domains.add(
                                        domain,
                                        settings,
                                        () -> {
                                            on.task().keep(new Done());
                                            Step.requeue();
                                        }));
        return Domain.of(domain, added, on);
    }

    @Override
    public void print(Domain added, Output out) {
        out.line("domain %s added; accounts: %s", domain, added.accountsText());
    }
}
