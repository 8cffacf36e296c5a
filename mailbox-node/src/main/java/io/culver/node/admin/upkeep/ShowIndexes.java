package io.culver.node.admin.upkeep;

import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.LoginName;
import io.culver.node.admin.listing.ListAccounts;
import io.culver.node.admin.upkeep.grpc.SearchUpkeep;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Paged;
import io.culver.node.frame.api.Right;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A search node may first have to fetch an index from its copy. */
@Description(
        name = "search status",
        right = Right.MAIL,
        reads = true,
        takesLong = true,
        text = "Shows the state of indexes and of their copies.")
public record ShowIndexes(
        @Argument(label = "NAME", text = ChosenAccounts.NAME) Optional<LoginName> account,
        @Argument(option = "--all", text = ChosenAccounts.ALL) boolean all,
        @Argument(option = "--after", isInCommand = false, text = Paged.AFTER)
                Optional<String> after,
        @Argument(option = "--limit", isInCommand = false, text = Paged.LIMIT)
                Optional<Integer> limit)
        implements Operation<UpkeepTopic, ShowIndexes.Page>, Paged {

    /**
     * In no particular order; the command sorts all.
     *
     * @param withoutKey the accounts that are left out, as their keys are missing
     */
    public record Page(List<Status> accounts, Optional<String> next, List<LoginName> withoutKey) {}

    /**
     * The index of one account.
     *
     * @param changes the number of the account's latest change
     * @param index absent if its node has none yet
     */
    public record Status(
            LoginName account,
            long changes,
            Optional<SearchUpkeep.Index> index,
            Optional<SearchUpkeep.Copy> copy) {}

    public ShowIndexes {
        var _ = new ChosenAccounts(account, all);
    }

    @Override
    public Audit audit() {
        return new ChosenAccounts(account, all).audit("show-index");
    }

    @Override
    public Page run(Call<UpkeepTopic> on) {
        var chosen = new ChosenAccounts(account, all);
        Optional<ListAccounts.Page> listed = all ? Optional.of(listAccounts(on)) : Optional.empty();
        List<LoginName> names =
                listed.map(page -> page.accounts().stream().map(entry -> entry.account()))
                        .orElseGet(account::stream)
                        .toList();
        List<Status> found = new ArrayList<>();
        List<LoginName> withoutKey = new ArrayList<>();
        for (LoginName name : names) {
            Runnable look = () -> chosen.visit(name, _ -> found.add(statusOf(name, on)));
            if (!all) {
                look.run();
            } else if (!Cause.MISSING_KEY.passes(look)) {
                withoutKey.add(name);
            }
        }
        return new Page(found, listed.flatMap(ListAccounts.Page::next), withoutKey);
    }

    /** The requested page of all accounts, without filters or details. */
    private ListAccounts.Page listAccounts(Call<UpkeepTopic> on) {
        return ListAccounts.page(false, after, limit).run(on.with(on.topic().listing()));
    }

    private static Status statusOf(LoginName name, Call<UpkeepTopic> on) {
        AccountId id = on.accounts().find(name);
        SearchUpkeep.State state = on.topic().indexes().show(id);
        long changes = on.topic().owners().owner(id).current().seq().value();
        return new Status(name, changes, state.index(), state.copy());
    }

    @Override
    public void print(Page page, Output out) {
        List<Status> sorted =
                page.accounts().stream()
                        .sorted(Comparator.comparing(status -> status.account().value()))
                        .toList();
        for (Status status : sorted) {
            if (status.index().isPresent()) {
                print(status, status.index().get(), out);
            } else {
                out.line(
                        "%s: index: none on its node yet; the account has %d changes",
                        name(status), status.changes());
            }
            out.line(
                    "%s: copy: %s",
                    name(status),
                    status.copy().map(copy -> text(copy, status.changes())).orElse("none"));
        }
        page.withoutKey()
                .forEach(it ->
                        out.failure(it + ": its key is missing: see 'culver encryption status'"));
    }

    private void print(Status status, SearchUpkeep.Index index, Output out) {
        out.line(
                "%s: index: up to change %d of %d, %d messages, %s in %d files",
                name(status),
                index.change(),
                status.changes(),
                index.messages(),
                size(index.octets()),
                index.files());
        if (index.skippedDocuments() > 0) {
            List<String> reasons =
                    index.skipped().stream()
                            .map(it -> it.reason() + " in " + it.messages() + " messages")
                            .sorted()
                            .toList();
            out.line(
                    "%s: attached documents without all of their text: %d (%s)",
                    name(status),
                    index.skippedDocuments(),
                    reasons.isEmpty() ? "reasons unknown" : String.join(", ", reasons));
        }
    }

    /** The argument is printed as it was typed. */
    private LoginName name(Status status) {
        return account.orElse(status.account());
    }

    private static String text(SearchUpkeep.Copy copy, long changes) {
        return "up to change %s of %s, %s in %s files%s"
                .formatted(
                        copy.change(),
                        changes,
                        size(copy.octets()),
                        copy.files(),
                        copy.readable() ? "" : ", in a format that its node cannot read");
    }

    private static String size(long octets) {
        return octets < 10 << 20
                ? Math.ceilDiv(octets, 1 << 10) + " KiB"
                : String.format(Locale.ROOT, "%.1f MiB", octets / 1048576.0);
    }
}
