package io.culver.accounts.history;

import io.culver.accounts.limits.LoginHistoryLimits;
import io.culver.model.login.PastLogins;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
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
        return Stream.concat(
                        latest(all, true, LoginHistoryLimits.PAST_LOGINS),
                        latest(all, false, LoginHistoryLimits.PAST_FAILURES))
                .filter(it -> !it.last().isBefore(oldest))
                .sorted(Comparator.comparing(PastLogins::last).reversed())
                .toList();
    }

    private static Stream<PastLogins> latest(List<PastLogins> all, boolean isSuccess, int count) {
        return all.stream()
                .filter(it -> it.isSuccess() == isSuccess)
                .sorted(Comparator.comparing(PastLogins::last).reversed())
                .limit(count);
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
                one.count() + other.count());
    }
}
