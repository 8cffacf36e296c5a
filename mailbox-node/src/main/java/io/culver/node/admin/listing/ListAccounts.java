package io.culver.node.admin.listing;

import io.culver.model.DomainName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Paged;
import io.culver.node.frame.api.Right;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Pages of one domain are in alphabetical order; the command sorts all. */
@Description(
        name = "account list",
        audit = "list-accounts",
        right = Right.LOOKUP,
        reads = true,
        limitsItself = true,
        json = true,
        takesLong = true,
        text = "Lists the login names of all accounts, in alphabetical order.")
public record ListAccounts(
        @Argument(
                        option = "--domain",
                        label = "DOMAIN",
                        mayBeEmpty = true,
                        text = "Only accounts of this domain, such as example.org.")
                Optional<DomainName> domain,
        @Argument(option = "--disabled", text = "Only accounts that are disabled.")
                boolean disabled,
        @Argument(
                        option = "--nearly-full",
                        text =
                                "Only accounts that use 90 percent or more of their storage or messages.")
                boolean nearlyFull,
        @Argument(
                        option = "--not-logged-in-since",
                        label = "TIME",
                        text =
                                "Only accounts whose last login was before this time, or that had none.")
                Optional<Instant> notLoggedInSince,
        @Argument(option = "--ids", text = "Also shows the ids of the accounts, as in log lines.")
                boolean ids,
        @Argument(
                        option = "--long",
                        shortOption = "-l",
                        text = "Also shows states, last logins and aliases.")
                boolean details,
        @Argument(
                        option = "--usage",
                        text =
                                "Also shows usage and quota, which may lack the latest changes. This takes longer.")
                boolean usage,
        @Argument(isInCommand = false, text = Paged.AFTER) Optional<String> after,
        @Argument(isInCommand = false, text = Paged.LIMIT) Optional<Integer> limit)
        implements Operation<ListingTopic, ListAccounts.Page>, Paged {
    /** As {@link Paged} describes. */
    public record Page(List<ListedAccount> accounts, Optional<String> next) {}

    /** The names of all accounts of a domain, or of all. */
    public static ListAccounts of(Optional<DomainName> domain) {
        return new ListAccounts(
                domain,
                false,
                false,
                Optional.empty(),
                false,
                false,
                false,
                Optional.empty(),
                Optional.empty());
    }

    /** A page of the names of all accounts, or of the disabled ones. */
    public static ListAccounts page(
            boolean disabled, Optional<String> after, Optional<Integer> limit) {
        return new ListAccounts(
                Optional.empty(),
                disabled,
                false,
                Optional.empty(),
                false,
                false,
                false,
                after,
                limit);
    }

    @Override
    public ListAccounts forJson() {
        return new ListAccounts(
                domain, disabled, nearlyFull, notLoggedInSince, ids, true, usage, after, limit);
    }

    @Override
    public Page run(Call<ListingTopic> on) {
        var filter = new AccountFilter(this, on);
        AccountWalk.Found found = new AccountWalk(on, domain).read(after, pageSize(), filter);
        return new Page(filter.describe(found.entries()), found.next());
    }

    @Override
    public void print(Page page, Output out) {
        List<ListedAccount> sorted =
                page.accounts().stream()
                        .sorted(Comparator.comparing(it -> it.account().value()))
                        .toList();
        if (out.isJson()) {
            sorted.forEach(it -> out.json(AccountLines.json(it)));
        } else if (details || usage) {
            AccountLines.table(sorted, ids, usage).forEach(it -> out.line("%s", it));
        } else {
            sorted.forEach(it -> out.line("%s%s", ids ? it.id() + " " : "", it.account()));
        }
        AccountLines.splitNames(sorted).forEach(out::note);
    }
}
