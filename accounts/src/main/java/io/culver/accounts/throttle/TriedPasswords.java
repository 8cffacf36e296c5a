package io.culver.accounts.throttle;

import io.culver.model.login.LoginAttempt.Outcome;
import io.culver.model.login.LoginDelay;
import io.culver.model.login.ThrottleLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The passwords tried for one user from one address: wrong ones, and those being checked. They are
 * known by their fingerprints.
 */
final class TriedPasswords {
    /** Wrong passwords that are remembered; by default, fewer already lead to the longest delay. */
    private static final int MAX_WRONG = 10;

    /**
     * Attempts in progress that are not taken for guesses: mail programs open several connections
     * at once, and proofs by SCRAM differ even if the password is the same.
     */
    private static final int FREE_ATTEMPTS = 5;

    /** Attempts in progress beyond which others are rejected. */
    private static final int MAX_ATTEMPTS = 10;

    /** How long a wrong password delays others. */
    private static final Duration DELAYING = Duration.ofMinutes(10);

    /** After this time, an attempt has certainly ended, or its front end is lost. */
    private static final Duration LONGEST_CHECK = Duration.ofMinutes(2);

    private final List<Tried> all = new ArrayList<>(1); // oldest first

    private static final class Tried {
        private final long password;
        private boolean isWrong;
        private int inProgress;
        private long triedAt;
        private long mayCheckAt;

        Tried(long password, long triedAt, long mayCheckAt) {
            this.password = password;
            this.triedAt = triedAt;
            this.mayCheckAt = mayCheckAt;
        }

        boolean isInProgress(long now) {
            return !isWrong && inProgress > 0 && now - mayCheckAt < LONGEST_CHECK.toMillis();
        }
    }

    private Optional<Tried> find(long password) {
        return all.stream().filter(tried -> tried.password == password).findAny();
    }

    boolean isKnownWrong(long password) {
        return find(password).filter(tried -> tried.isWrong).isPresent();
    }

    int size() {
        return all.size();
    }

    int wrong() {
        return (int) all.stream().filter(tried -> tried.isWrong).count();
    }

    private int inProgress(long now) {
        return (int) all.stream().filter(tried -> tried.isInProgress(now)).count();
    }

    /** The attempts in progress that count as wrong. */
    int suspect(long now) {
        return Math.max(0, inProgress(now) - FREE_ATTEMPTS);
    }

    /** How long the next password has to wait. */
    Duration delay(ThrottleLimits limits, long now) {
        long recent = now - DELAYING.toMillis();
        long wrong = all.stream().filter(it -> it.isWrong && it.triedAt >= recent).count();
        return limits.delayAfter((int) wrong + suspect(now));
    }

    void expire(long before) {
        all.removeIf(tried -> tried.triedAt < before);
    }

    LoginDelay begin(long password, ThrottleLimits limits, boolean isKnown, long now) {
        Optional<Tried> same = find(password);
        if (same.isPresent()) {
            return same.get().isWrong
                    ? repeat(same.get(), limits, now)
                    : join(same.get(), isKnown, now);
        }
        if (inProgress(now) >= MAX_ATTEMPTS) {
            return LoginDelay.REJECTED;
        }
        Duration delay = delay(limits, now);
        enter(password, delay, now);
        return LoginDelay.of(delay, isKnown);
    }

    /** Notes an attempt that is checked after this delay. */
    void enter(long password, Duration delay, long now) {
        Tried tried = find(password).orElseGet(() -> added(new Tried(password, now, now)));
        tried.inProgress++;
        tried.triedAt = now;
        tried.mayCheckAt = now + delay.toMillis();
    }

    private Tried added(Tried tried) {
        all.add(tried);
        return tried;
    }

    /**
     * A device repeats a wrong password, from which nobody learns anything. Only many in a short
     * time are delayed, as each check takes processor time.
     */
    private static LoginDelay repeat(Tried wrong, ThrottleLimits limits, long now) {
        long max = limits.maxDelay().toMillis();
        long delay = Math.max(0, wrong.mayCheckAt - max - now);
        if (delay > max) {
            return LoginDelay.REJECTED;
        }
        wrong.mayCheckAt = Math.max(now, wrong.mayCheckAt) + limits.firstDelay().toMillis();
        wrong.triedAt = now;
        wrong.inProgress++;
        return LoginDelay.of(Duration.ofMillis(delay), true);
    }

    /** A mail program opens several connections at once: all wait for as long as the first. */
    private static LoginDelay join(Tried same, boolean isKnown, long now) {
        same.inProgress++;
        return LoginDelay.of(Duration.ofMillis(Math.max(0, same.mayCheckAt - now)), isKnown);
    }

    /** Returns true for a new wrong password. */
    boolean end(long password, Outcome outcome, long now) {
        Tried tried = find(password).orElseGet(() -> new Tried(password, now, now));
        boolean isNew = outcome == Outcome.WRONG && !tried.isWrong;
        tried.inProgress = Math.max(0, tried.inProgress - 1);
        if (isNew) {
            all.remove(tried);
            tried.isWrong = true;
            tried.triedAt = now;
            tried.mayCheckAt = now;
            all.add(tried);
            if (all.size() > MAX_WRONG) {
                all.removeFirst();
            }
        } else if (!tried.isWrong && tried.inProgress == 0) {
            all.remove(tried);
        }
        return isNew;
    }
}
