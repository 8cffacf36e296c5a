package io.culver.node.admin.attention;

import io.culver.model.DomainName;
import io.culver.node.admin.attention.AttentionTopic.Alarm;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Paged;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Leaves out accounts that no longer have the name. */
@Description(
        name = "account alarms",
        audit = "list-alarms",
        right = Right.SESSIONS,
        reads = true,
        limitsItself = true,
        text = "Lists the suspicious logins of the past week in all accounts, the latest first.")
public record ListAlarms(
        @Argument(isInCommand = false, text = Paged.AFTER) Optional<String> after,
        @Argument(isInCommand = false, text = Paged.LIMIT) Optional<Integer> limit)
        implements Operation<AttentionTopic, ListAlarms.Page>, Paged {
    public ListAlarms {
        if (after.filter(it -> !it.matches("[0-9]{15}-[0-9a-f]{1,8}-[A-Z_]{1,40}")).isPresent()) {
            throw new IllegalArgumentException("after: give the value of next in the page before");
        }
    }

    /** Newest first. */
    public record Page(List<Alarm> alarms, Optional<String> next) {}

    @Override
    public Page run(Call<AttentionTopic> on) {
        int size = pageSize();
        Stream<Optional<DomainName>> domains =
                on.caller().hasAllDomains()
                        ? Stream.of(Optional.empty())
                        : on.caller().domains().stream().map(Optional::of);
        List<Alarm> found =
                domains.flatMap(it ->
                                on.topic().list(it).all().filter(this::isAhead).limit(size + 1L))
                        .sorted(Comparator.comparing(Alarm::position))
                        .limit(size + 1L)
                        .toList();
        return new Page(
                found.stream().limit(size).filter(it -> hasName(on, it)).toList(),
                found.size() > size
                        ? Optional.of(found.get(size - 1).position())
                        : Optional.empty());
    }

    private boolean isAhead(Alarm alarm) {
        return alarm.position().compareTo(after.orElse("")) > 0;
    }

    private static boolean hasName(Call<AttentionTopic> on, Alarm alarm) {
        return on.directory()
                .findQuickly(alarm.account())
                .filter(it -> it.account().toString().equals(alarm.accountId()))
                .isPresent();
    }

    @Override
    public void print(Page page, Output out) {
        for (Alarm it : page.alarms()) {
            out.line(
                    "%s %s %s%s%s",
                    it.time(),
                    it.account(),
                    TextForms.format(it.kind()),
                    it.address().map(address -> " from " + address).orElse(""),
                    it.failedUsers().map(_ -> ", which has failed for many users").orElse(""));
        }
    }
}
