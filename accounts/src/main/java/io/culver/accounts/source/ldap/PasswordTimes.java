package io.culver.accounts.source.ldap;

import com.unboundid.ldap.sdk.Entry;
import io.culver.accounts.source.PasswordStamp;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The attributes in which directories state when a password was set. {@code modifyTimestamp} is
 * none of them, as any change of an entry moves it.
 */
final class PasswordTimes {
    /** Of OpenLDAP's ppolicy, FreeIPA, and 389 Directory Server. RFC 4517 §3.3.13 */
    private static final List<String> GENERALIZED =
            List.of("pwdChangedTime", "krbLastPwdChange", "pwdUpdateTime");

    /** Of Active Directory, in units of 100 nanoseconds since 1601. */
    private static final String TICKS = "pwdLastSet";

    private static final Instant FIRST_TICK = Instant.parse("1601-01-01T00:00:00Z");
    private static final long TICKS_PER_MILLISECOND = 10_000;

    /** Days since 1970. RFC 2307 §3 */
    private static final String DAYS = "shadowLastChange";

    /** Beyond it, the number is no date: some tools write 99999 for "never". */
    private static final long LAST_DAY = 90_000;

    static final List<String> ATTRIBUTES =
            Stream.concat(GENERALIZED.stream(), Stream.of(TICKS, DAYS)).toList();

    private PasswordTimes() {}

    /** The latest time that the entry states. A malformed value counts as none. */
    static Instant in(Entry entry) {
        Optional<Long> ticks = Optional.ofNullable(entry.getAttributeValueAsLong(TICKS));
        if (ticks.equals(Optional.of(0L))) {
            return PasswordStamp.RESET;
        }
        Stream<Instant> generalized =
                GENERALIZED.stream()
                        .flatMap(it -> Stream.ofNullable(entry.getAttributeValueAsDate(it)))
                        .map(it -> it.toInstant());
        Optional<Instant> day =
                Optional.ofNullable(entry.getAttributeValueAsLong(DAYS))
                        .filter(it -> it > 0 && it < LAST_DAY)
                        .map(it -> Instant.EPOCH.plus(Duration.ofDays(it)));
        Optional<Instant> tick = ticks.map(it -> FIRST_TICK.plusMillis(it / TICKS_PER_MILLISECOND));
        return Stream.of(generalized, day.stream(), tick.stream())
                .flatMap(it -> it)
                .filter(PasswordStamp.UNSTATED::isBefore)
                .max(Comparator.naturalOrder())
                .orElse(PasswordStamp.UNSTATED);
    }
}
