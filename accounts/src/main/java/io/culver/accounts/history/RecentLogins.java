package io.culver.accounts.history;

import io.culver.accounts.limits.LoginHistoryLimits;
import io.culver.model.Network;
import io.culver.model.login.PastLogins;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The logins of one account, the latest first, with bounds on their number and age. */
final class RecentLogins {
    private RecentLogins() {}

    /**
     * Adds logins. They are merged with earlier ones that are alike, unless those began more than a
     * day before. So a phone that logs in every minute takes one entry a day.
     */
    static List<PastLogins> add(List<PastLogins> before, PastLogins more, Instant now) {
        List<PastLogins> all = new ArrayList<>(before);
        PastLogins added = more;
        for (PastLogins each : before) {
            if (areAlike(each, more) && isWithinADay(each, more)) {
                all.remove(each);
                added = merged(each, more);
                break;
            }
        }
        all.add(added);
        Instant oldest = now.minus(LoginHistoryLimits.LOGINS_KEPT);
        all.removeIf(it -> it.last().isBefore(oldest));
        return Stream.concat(
                        latest(all, true, LoginHistoryLimits.PAST_LOGINS),
                        latest(all, false, LoginHistoryLimits.PAST_FAILURES))
                .sorted(Comparator.comparing(PastLogins::last).reversed())
                .toList();
    }

    private static Stream<PastLogins> latest(List<PastLogins> all, boolean isSuccess, int count) {
        List<PastLogins> lines =
                all.stream()
                        .filter(it -> it.isSuccess() == isSuccess)
                        .sorted(Comparator.comparing(PastLogins::last))
                        .collect(Collectors.toCollection(ArrayList::new));
        while (lines.size() > count) {
            shorten(lines);
        }
        return lines.stream();
    }

    /**
     * Takes a line from the program that has most, in its most frequent network. So one that
     * changes its address pushes no stranger out.
     */
    private static void shorten(List<PastLogins> oldestFirst) {
        List<PastLogins> ofProgram =
                largestGroup(
                        oldestFirst,
                        it ->
                                List.of(
                                        it.client().program(),
                                        it.client().mechanism(),
                                        it.client().isSending(),
                                        it.credential(),
                                        it.failure()));
        List<PastLogins> ofNetwork =
                largestGroup(ofProgram, it -> Network.around(it.client().address()));
        for (int i = 1; i < ofNetwork.size(); i++) {
            PastLogins earlier = ofNetwork.get(i - 1);
            PastLogins later = ofNetwork.get(i);
            if (isWithinADay(earlier, later)) {
                oldestFirst.remove(earlier);
                oldestFirst.set(oldestFirst.indexOf(later), merged(later, earlier));
                return;
            }
        }
        oldestFirst.remove(ofNetwork.getFirst());
    }

    /** Of several, the one that begins first. */
    private static List<PastLogins> largestGroup(
            List<PastLogins> lines, Function<PastLogins, Object> key) {
        return Collections.max(
                lines.stream()
                        .collect(
                                Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                        .values(),
                Comparator.comparingInt(List::size));
    }

    private static boolean areAlike(PastLogins one, PastLogins other) {
        return one.client().equals(other.client())
                && one.credential().equals(other.credential())
                && one.failure().equals(other.failure());
    }

    private static boolean isWithinADay(PastLogins earlier, PastLogins more) {
        return more.last().isBefore(earlier.first().plus(LoginHistoryLimits.LOGINS_MERGED));
    }

    private static PastLogins merged(PastLogins one, PastLogins other) {
        return new PastLogins(
                one.client(),
                one.credential(),
                one.failure(),
                one.first().isBefore(other.first()) ? one.first() : other.first(),
                one.last().isAfter(other.last()) ? one.last() : other.last(),
                one.count() + other.count(),
                one.repeats() + other.repeats());
    }
}
