package io.culver.node.listing;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.node.api.Argument;
import io.culver.node.api.Audit;
import io.culver.node.api.Call;
import io.culver.node.api.Description;
import io.culver.node.api.Operation;
import io.culver.node.api.Output;
import io.culver.node.api.Paged;
import io.culver.node.api.Right;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The first page begins with the accounts that have the text as a name, however many others there
 * are.
 */
@Description(
        name = "account find",
        right = Right.LOOKUP,
        reads = true,
        limitsItself = true,
        takesLong = true,
        text =
                "Finds accounts by a login name or alias, with or without its domain, or by a part of one.")
public record FindAccounts(
        @Argument(label = "TEXT", text = "A name, or a part of one. Case does not matter.")
                String text,
        @Argument(option = "--domain", label = "DOMAIN", text = "Only accounts of this domain.")
                Optional<DomainName> domain,
        @Argument(isInCommand = false, text = Paged.AFTER) Optional<String> after,
        @Argument(isInCommand = false, text = Paged.LIMIT) Optional<Integer> limit)
        implements Operation<ListingTopic, FindAccounts.Page>, Paged {
    /**
     * An account that was found.
     *
     * @param name its login name or alias that matches best
     * @param exact whether the text is all of that name, with or without the domain
     */
    public record Match(LoginName account, LoginName name, boolean exact, boolean disabled) {}

    /** As {@link Paged} describes. */
    public record Page(List<Match> accounts, Optional<String> next) {}

    @Override
    public Audit audit() {
        return Audit.of("find-accounts");
    }

    @Override
    public Page run(Call<ListingTopic> on) {
        var walk = new AccountWalk(on, domain);
        var search = new NameSearch(text, walk, on);
        List<DirectoryEntry> found =
                new ArrayList<>(after.isEmpty() ? search.guessed() : List.of());
        AccountWalk.Found rest = walk.read(after, Math.max(0, pageSize() - found.size()), search);
        found.addAll(rest.entries());
        return new Page(
                sorted(found.stream().flatMap(it -> search.match(it).stream())), rest.next());
    }

    private static List<Match> sorted(Stream<Match> matches) {
        return matches.sorted(
                        Comparator.comparing((Match it) -> !it.exact())
                                .thenComparing(it -> it.account().value()))
                .toList();
    }

    @Override
    public void print(Page page, Output out) {
        for (Match it : sorted(page.accounts().stream())) {
            out.line(
                    "%s%s%s",
                    it.account(),
                    it.name().equals(it.account()) ? "" : "  alias " + it.name(),
                    it.disabled() ? "  disabled" : "");
        }
        if (page.accounts().isEmpty()) {
            out.note("no account has such a name");
        }
    }
}
