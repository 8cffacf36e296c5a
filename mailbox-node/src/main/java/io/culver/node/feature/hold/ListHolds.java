package io.culver.node.feature.hold;

import io.culver.model.LoginName;
import io.culver.node.feature.hold.store.Hold;
import io.culver.node.feature.hold.store.HoldRequest;
import io.culver.node.feature.hold.store.Matter;
import io.culver.node.feature.hold.store.MatterName;
import io.culver.node.feature.hold.store.Matters;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Paged;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.Right;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the row of each account of the matters in a page. */
@Description(
        name = "hold list",
        audit = "list-holds",
        right = Right.HOLDS,
        reads = true,
        limitsItself = true,
        json = true,
        takesLong = true,
        text = {"Lists the matters for which accounts are under legal hold."})
public record ListHolds(
        @Argument(isInCommand = false, text = Paged.AFTER) Optional<String> after,
        @Argument(isInCommand = false, text = Paged.LIMIT) Optional<Integer> limit,
        @Argument(
                        option = "--account",
                        label = "NAME",
                        text =
                                "Only the matters with an account of this name or id, also a deleted one.")
                Optional<String> account)
        implements Operation<HoldTopic, ListHolds.Page>, Paged {
    public ListHolds(Optional<String> after, Optional<Integer> limit) {
        this(after, limit, Optional.empty());
    }

    /**
     * A matter with the number of its accounts.
     *
     * @param released those whose holds will end
     * @param oversized those that keep more than ten times their quota
     * @param requests those that wait for an approval
     */
    public record Listed(
            MatterName matter,
            Instant opened,
            long accounts,
            long released,
            long oversized,
            long requests) {}

    /** As {@link Paged} describes. */
    public record Page(List<Listed> matters, Optional<String> next) {}

    @Override
    public Page run(Call<HoldTopic> on) {
        List<Matter> page = on.topic().matters().after(after.orElse(""), pageSize(), on.caller());
        return new Page(
                page.stream()
                        .filter(it -> account.map(name -> has(it, name, on)).orElse(true))
                        .map(it -> listed(it, on.topic()))
                        .toList(),
                page.size() < pageSize()
                        ? Optional.empty()
                        : Optional.of(Matters.position(page.getLast().name())));
    }

    private static boolean has(Matter matter, String nameOrId, Call<HoldTopic> on) {
        var name = new LoginName(nameOrId);
        Set<String> ids = new HashSet<>(Set.of(nameOrId));
        on.directory().findQuickly(name).ifPresent(it -> ids.add(it.account().toString()));
        on.directory()
                .findDeletions(name.spellings())
                .forEach(it -> ids.add(it.entry().account().toString()));
        return on.topic().matters().asListed(matter).stream()
                .anyMatch(it ->
                        ids.contains(it.id().toString())
                                || name.spellings().contains(it.login())
                                || name.spellings().contains(it.firstLogin()));
    }

    private static Listed listed(Matter matter, HoldTopic topic) {
        List<Custodian> accounts = topic.matters().asListed(matter);
        return new Listed(
                matter.name(),
                matter.opened(),
                accounts.size(),
                accounts.stream()
                        .filter(it -> it.hold().flatMap(Hold::released).isPresent())
                        .count(),
                topic.store().members(matter).stream()
                        .filter(it -> it.getValue().oversized())
                        .count(),
                topic.approvals().open(matter).stream()
                        .filter(it -> it.state() == HoldRequest.State.WAITING)
                        .count());
    }

    @Override
    public void print(Page page, Output out) {
        page.matters()
                .forEach(it -> out.line("%s", out.isJson() ? RecordJson.write(it) : line(it)));
    }

    private static String line(Listed it) {
        return it.matter()
                + "  opened "
                + it.opened().truncatedTo(ChronoUnit.SECONDS)
                + ", accounts: "
                + it.accounts()
                + ifAny("released", it.released())
                + ifAny("over ten times their quota", it.oversized())
                + ifAny("waiting requests", it.requests());
    }

    private static String ifAny(String title, long count) {
        return count == 0 ? "" : ", " + title + ": " + count;
    }
}
