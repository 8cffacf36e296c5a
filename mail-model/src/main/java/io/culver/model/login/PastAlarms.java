package io.culver.model.login;

import java.util.List;

/**
 * The alarms in the login history of an account.
 *
 * @param kept the latest ones, oldest first
 * @param last the number of the latest alarm, also if it is no longer kept; zero without any
 */
public record PastAlarms(List<LoginAlarm> kept, long last) {
    public static final PastAlarms NONE = new PastAlarms(List.of(), 0);

    public PastAlarms {
        kept = List.copyOf(kept);
    }
}
