package io.culver.perf.day;

import java.util.List;

/**
 * Who takes part in a day. All accounts get mail and log in now and then.
 *
 * @param connected the number of accounts, from the first on, that share the programs and phones
 *     evenly; an account's connections go to different front ends
 * @param programs connections that send commands
 * @param phones connections in IDLE
 */
public record People(List<Login> accounts, int connected, int programs, int phones) {
    /**
     * The share of users that are connected at the busiest time: {@code
     * docs/reference/capacity.md}.
     */
    public static final double CONNECTED = 0.3;

    /** The connections of each of them. */
    public static final double CONNECTIONS = 2.5;

    public People {
        accounts = List.copyOf(accounts);
        if (connected < 1 || connected > accounts.size() || programs < 0 || phones < 0) {
            throw new IllegalArgumentException(
                    "%s of %s accounts cannot have %s programs and %s phones"
                            .formatted(connected, accounts.size(), programs, phones));
        }
    }

    /** As many are connected as {@code docs/reference/capacity.md} assumes. */
    public static People of(List<Login> accounts) {
        return of(accounts, CONNECTED);
    }

    /** This share is connected, each with one program and with phones. */
    public static People of(List<Login> accounts, double share) {
        int connected = (int) Math.max(1, Math.round(accounts.size() * share));
        return new People(
                accounts, connected, connected, (int) Math.round(connected * (CONNECTIONS - 1)));
    }

    /** The number of accounts, from the first on, that have a phone. */
    int withPhones() {
        return Math.min(connected, phones);
    }

    public int connections() {
        return programs + phones;
    }
}
