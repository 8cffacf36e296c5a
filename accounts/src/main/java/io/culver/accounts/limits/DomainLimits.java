package io.culver.accounts.limits;

import java.time.Duration;

/** The bounds of domains, with their reasons. {@link AccountLimit} has the refusals. */
public final class DomainLimits {
    /** Characters of the name that is shown for a domain. */
    public static final int DISPLAY_NAME = 200;

    /** Changes under way in one domain: they are in one row. Further ones wait. */
    public static final int RESERVATIONS = 100;

    /** Accounts that a count reserves and settles together. */
    public static final int COUNTED_AT_ONCE = 50;

    /** Age from which a reservation is settled by others, as its node has probably died. */
    public static final Duration ABANDONED = Duration.ofMinutes(1);

    /** The longest pause between two of the {@link AccountLimits#LOST_RACES} attempts. */
    public static final Duration LONGEST_PAUSE = Duration.ofMillis(200);

    /** Sections of the index for each domain: 100,000 rows each are three million accounts. */
    public static final int SECTIONS = 32;

    /** Accounts that one step adds to the index. */
    public static final int INDEXED_AT_ONCE = 2_000;

    /** Reads or writes that one call has under way. */
    public static final int AT_ONCE = 32;

    /** How often a node checks whether a standard quota has changed. */
    public static final Duration QUOTA_CHECK = Duration.ofSeconds(5);

    /** How long a node caches a standard quota, in case a change was not announced. */
    public static final Duration QUOTA_CACHED = Duration.ofMinutes(10);

    /** Accounts, and domains, whose standard quota a node caches: about 150 octets each. */
    public static final int CACHED_QUOTAS = 100_000;

    /** Suspended domains: each node reads all of them after a change. */
    public static final int SUSPENDED = 10_000;

    /** How often a node checks for changes of suspensions, and for new addresses of groups. */
    public static final Duration CHANGE_CHECK = Duration.ofSeconds(5);

    /** How long a node caches these, in case another died before it announced its change. */
    public static final Duration UNANNOUNCED = Duration.ofMinutes(10);

    /** After this time, a round begins an unfinished count of a domain anew. */
    public static final Duration ABANDONED_COUNT = Duration.ofDays(1);

    /** Between two rounds that read each domain for what was interrupted. */
    public static final Duration BETWEEN_SETTLINGS = Duration.ofMinutes(15);

    private DomainLimits() {}
}
