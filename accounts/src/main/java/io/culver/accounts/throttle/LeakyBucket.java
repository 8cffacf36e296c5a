package io.culver.accounts.throttle;

import java.time.Duration;

/** Counts wrong passwords, and forgets them at a constant rate. */
final class LeakyBucket {
    private double count;
    private long countedAt;
    private int total;

    void add(int perMinute, long now) {
        count = left(perMinute, now) + 1;
        countedAt = now;
        total++;
    }

    /** The number of all wrong passwords that were ever added. */
    int total() {
        return total;
    }

    /** The wrong passwords that are not wholly forgotten. */
    int level(int perMinute, long now) {
        return (int) Math.ceil(left(perMinute, now));
    }

    /** The time until another wrong password is allowed. */
    Duration delay(int perMinute, int burst, long now) {
        double tooMany = left(perMinute, now) + 1 - burst;
        long millis = (long) Math.ceil(tooMany * Duration.ofMinutes(1).toMillis() / perMinute);
        return Duration.ofMillis(Math.max(0, millis));
    }

    private double left(int perMinute, long now) {
        double minutes = Math.max(0, now - countedAt) / (double) Duration.ofMinutes(1).toMillis();
        return Math.max(0, count - minutes * perMinute);
    }
}
