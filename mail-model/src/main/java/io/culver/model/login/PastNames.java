package io.culver.model.login;

import io.culver.model.LoginName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The login names that an account has had.
 *
 * @param periods oldest first; at least one
 * @param intended a name that it was about to get, with an outcome that is not recorded
 */
public record PastNames(List<Period> periods, Optional<Period> intended) {
    /** A name, until the next period begins. */
    public record Period(LoginName login, Instant since) {}

    public PastNames {
        periods = List.copyOf(periods);
        if (periods.isEmpty()) {
            throw new IllegalArgumentException("an account has a name");
        }
    }

    public static PastNames of(LoginName login, Instant since) {
        return new PastNames(List.of(new Period(login, since)), Optional.empty());
    }

    public LoginName current() {
        return periods.getLast().login();
    }

    /** The name at this time; absent before the first period. */
    public Optional<LoginName> at(Instant time) {
        return periods.reversed().stream()
                .filter(it -> !it.since().isAfter(time))
                .findFirst()
                .map(Period::login);
    }

    /** With a further period, and at most {@code most} of them. */
    public PastNames plus(Period next, int most) {
        Stream<Period> kept = periods.stream().skip(Math.max(0, periods.size() + 1 - most));
        return new PastNames(Stream.concat(kept, Stream.of(next)).toList(), Optional.empty());
    }
}
