package io.culver.perf.report;

/** The unit of a quantity, and whether larger values are better. */
public enum Unit {
    SECONDS("s", false),
    MILLISECONDS("ms", false),
    MICROSECONDS("µs", false),
    PERCENT("%", false),
    SWITCHES("switches", false),
    SYNCS("syncs", false),
    MESSAGES_PER_SECOND("messages/s", true),
    LOGINS_PER_SECOND("logins/s", true),
    SESSIONS_PER_SECOND("sessions/s", true),
    COMMANDS_PER_SECOND("commands/s", true),
    COMMITS_PER_SECOND("commits/s", true),
    OCTETS("octets", false),
    KIBIBYTES("KiB", false),
    MEBIBYTES("MiB", false);

    private final String symbol;
    private final boolean isMoreBetter;

    Unit(String symbol, boolean isMoreBetter) {
        this.symbol = symbol;
        this.isMoreBetter = isMoreBetter;
    }

    String symbol() {
        return symbol;
    }

    boolean isMoreBetter() {
        return isMoreBetter;
    }

    /** The ratio of the medians, above 1 if ours is better. */
    double timesBetter(Samples ours, Samples theirs) {
        return isMoreBetter ? ours.median() / theirs.median() : theirs.median() / ours.median();
    }
}
