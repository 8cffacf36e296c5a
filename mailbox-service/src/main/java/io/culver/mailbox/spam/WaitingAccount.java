package io.culver.mailbox.spam;

import io.culver.mailbox.limits.SpamLimits;
import io.culver.mailbox.owner.Bookmark;
import io.culver.model.AccountId;
import java.time.Instant;
import java.util.Optional;

/** What a node remembers of an account between its turns. One sender uses it at a time. */
final class WaitingAccount {
    private final AccountId account;
    private Optional<Bookmark> bookmark;
    private boolean isRequested;
    private int storeFailures;

    /** The lesson that failed last. */
    private Optional<Lesson> failing = Optional.empty();

    private Instant failingSince = Instant.MAX;
    private long acceptedBefore;
    private int strikes;

    /**
     * Remembers nothing else yet.
     *
     * @param isRequested whether another node has passed the account to this one
     */
    WaitingAccount(AccountId account, Optional<Bookmark> bookmark, boolean isRequested) {
        this.account = account;
        this.bookmark = bookmark;
        this.isRequested = isRequested;
    }

    AccountId account() {
        return account;
    }

    Optional<Bookmark> bookmark() {
        return bookmark;
    }

    void remember(Optional<Bookmark> other) {
        bookmark = other;
    }

    /**
     * Whether the next turn is this node's, wherever it routes the account. So nodes that disagree
     * do not pass it to and fro without sending anything.
     */
    boolean takeRequest() {
        boolean was = isRequested;
        isRequested = false;
        return was;
    }

    /** Counts a failure of the store, and returns whether to try again. */
    boolean retriesStore() {
        return ++storeFailures < SpamLimits.STORE_ATTEMPTS;
    }

    void storeWorked() {
        storeFailures = 0;
    }

    /**
     * Counts a failure of the filter.
     *
     * @param accepted the number of lessons that it has answered on this node
     */
    void failed(Lesson lesson, Instant now, long accepted) {
        if (!failing.equals(Optional.of(lesson))) {
            failing = Optional.of(lesson);
            failingSince = now;
            strikes = 0;
        } else if (isSuspect(now) && accepted > acceptedBefore) {
            strikes++;
        }
        acceptedBefore = accepted;
    }

    /** Whether the lesson that failed last has done so for long. */
    boolean isSuspect(Instant now) {
        return failingSince.isBefore(now.minus(SpamLimits.SUSPECTED_AFTER));
    }

    /** Whether that lesson keeps failing while the filter answers others. */
    boolean isHopeless() {
        return strikes >= SpamLimits.STRIKES;
    }
}
