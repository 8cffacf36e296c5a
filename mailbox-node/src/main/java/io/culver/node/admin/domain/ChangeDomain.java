package io.culver.node.admin.domain;

import io.culver.model.DomainName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.admin.account.QuotaAmount;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.Warns;
import java.util.List;
import java.util.Optional;

/** Only administrators of all domains change the limits. */
@Description(
        name = "domain set",
        audit = "change-domain",
        right = Right.ACCOUNTS,
        text = {
            "Changes the name shown, the standard quota or the limits of a domain, and shows it.",
            "What is not given stays as it is. A change is refused if the domain's accounts would exceed its limits."
        })
public record ChangeDomain(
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
        implements Warns, Operation<DomainTopic, Domain> {
    public ChangeDomain {
        var _ = DomainChange.of(displayName, storage, messages, mailboxes, maxAccounts, maxStorage);
    }

    @Override
    public List<String> warnings() {
        return QuotaAmount.doubts(storage, messages, mailboxes);
    }

    @Override
    public Domain run(Call<DomainTopic> on) {
        if ((maxAccounts.isPresent() || maxStorage.isPresent())
                && !on.caller().rights().contains(Right.SYSTEM)) {
            throw new MailException(
                    MailError.PERMISSION_DENIED,
                    "changing the limits of a domain needs the right system");
        }
        DomainChange change =
                DomainChange.of(displayName, storage, messages, mailboxes, maxAccounts, maxStorage);
        return Domain.of(domain, on.topic().domains().set(domain, change::applyTo), on);
    }

    @Override
    public void print(Domain changed, Output out) {
        changed.print(out);
    }
}
