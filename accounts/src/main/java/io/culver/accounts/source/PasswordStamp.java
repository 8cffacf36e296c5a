package io.culver.accounts.source;

import io.culver.accounts.access.LoginBasis;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * When a person's password in LDAP was set, as their entry states it. Only a later time ends a
 * login, so an old answer from a cache or a replica ends none.
 *
 * @param person a digest of the entry's id; empty if that is unknown
 */
public record PasswordStamp(String person, Instant changed) {
    /** The time of an entry that states none. */
    public static final Instant UNSTATED = Instant.EPOCH;

    /** Active Directory states no time after a reset that demands a new password. */
    public static final Instant RESET = Instant.ofEpochMilli(-1);

    private static final Pattern MARK = Pattern.compile("ldap:([^:]*):(-?[0-9]{1,18})");

    public static PasswordStamp of(String id, Instant changed) {
        return new PasswordStamp(
                id.isEmpty() ? "" : LoginBasis.mark(id.getBytes(StandardCharsets.UTF_8)), changed);
    }

    /** For a login of which it is unknown which of these people has made it. */
    public static Optional<PasswordStamp> ofAny(List<PasswordStamp> all) {
        return all.stream()
                .max(Comparator.comparing(PasswordStamp::changed))
                .map(it -> all.size() == 1 ? it : of("", it.changed));
    }

    /** Absent for the mark of any other password. */
    public static Optional<PasswordStamp> parse(String mark) {
        return Optional.of(MARK.matcher(mark))
                .filter(Matcher::matches)
                .map(it ->
                        new PasswordStamp(
                                it.group(1), Instant.ofEpochMilli(Long.parseLong(it.group(2)))));
    }

    /** As {@link LoginBasis#password}. */
    public String mark() {
        return "ldap:" + person + ":" + changed.toEpochMilli();
    }

    /**
     * Whether a login with this stamp may continue.
     *
     * @param present those of the account's entries; none if the directory has not responded
     */
    public boolean holdsAmong(List<PasswordStamp> present) {
        return present.isEmpty() || present.stream().anyMatch(this::holdsBy);
    }

    private boolean holdsBy(PasswordStamp present) {
        boolean mayBeOwn =
                person.isEmpty() || present.person.isEmpty() || person.equals(present.person);
        return mayBeOwn
                && (present.changed.equals(RESET)
                        ? changed.equals(RESET)
                        : present.changed.toEpochMilli() <= changed.toEpochMilli());
    }
}
