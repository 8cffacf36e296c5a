package io.culver.node.admin.listing;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Paged;
import io.culver.node.frame.api.Right;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The first page begins with the accounts that have the text as a name, however many others there
 * are.
 */
@Description(
        name = "account find",
        audit = "find-accounts",
        right = Right.LOOKUP,
        reads = true,
        limitsItself = true,
        takesLong = true,
        text =
                "Finds accounts by a login name or alias, with or without its domain, by a part of one, or by the name of their person.")
public record FindAccounts(
        @Argument(label = "TEXT", text = "A name, or a part of one. Case does not matter.")
                String text,
        @Argument(option = "--domain", label = "DOMAIN", text = "Only accounts of this domain.")
                Optional<DomainName> domain,
        @Argument(isInCommand = false, text = Paged.AFTER) Optional<String> after,
        @Argument(isInCommand = false, text = Paged.LIMIT) Optional<Integer> limit,
        @Argument(
                        isInCommand = false,
                        text = "Also returns each account as account list does with usage.")
                boolean details)
        implements Operation<ListingTopic, FindAccounts.Page>, Paged {
    public FindAccounts(
            String text,
            Optional<DomainName> domain,
            Optional<String> after,
            Optional<Integer> limit) {
        this(text, domain, after, limit, false);
    }

    /**
     * An account that was found.
     *
     * @param name its login name or alias that matches best
     * @param exact whether the text is all of that name, with or without the domain
     */
    public record Match(LoginName account, LoginName name, boolean exact, boolean disabled) {}

    /** As {@link Paged} describes. */
    public record Page(List<Match> accounts, List<ListedAccount> details, Optional<String> next) {}

    @Override
    public Page run(Call<ListingTopic> on) {
        var walk = new AccountWalk(on, domain);
        int size = pageSize();
        Map<DirectoryEntry, Match> found = new LinkedHashMap<>();
        List<DirectoryEntry> people =
                on.topic().people().find(text, walk.domains()).stream()
                        .filter(walk::includes)
                        .toList();
        if (after.isEmpty()) {
            people.forEach(
                    it -> found.put(it, new Match(it.login(), it.login(), false, it.isDisabled())));
        }
        Optional<String> next = Optional.empty();
        if (!text.strip().contains(" ")) {
            var search = new NameSearch(text, walk, on);
            Consumer<DirectoryEntry> add =
                    it -> search.match(it).ifPresent(match -> found.put(it, match));
            if (after.isEmpty()) {
                search.guessed().forEach(add);
            }
            AccountWalk.Found rest = walk.read(after, Math.max(0, size - found.size()), search);
            rest.entries().stream()
                    .filter(it -> after.isEmpty() || !people.contains(it))
                    .forEach(add);
            next = rest.next();
        }
        var usage =
                new ListAccounts(
                        domain, false, false, Optional.empty(), false, true, true, after, limit);
        return new Page(
                sorted(found.values().stream()),
                details
                        ? new AccountFilter(usage, on).describe(List.copyOf(found.keySet()))
                        : List.of(),
                next);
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
