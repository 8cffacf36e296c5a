package io.culver.node.feature.bucket.move;

import io.culver.model.AccountId;
import java.time.Instant;

/** One visit of an account. Not thread-safe. */
final class Visit {
    private final AccountId account;
    private final ContentAges contentAges;
    private final Tally tally;

    private Instant due;
    private boolean mayDeleteRows;

    /**
     * @param due the latest time of the next visit
     */
    Visit(AccountId account, ContentAges contentAges, Tally tally, Instant due) {

        this.account = account;
        this.contentAges = contentAges;
        this.tally = tally;
        this.due = due;
    }

    AccountId account() {
        return account;
    }

    ContentAges contentAges() {
        return contentAges;
    }

    Tally tally() {
        return tally;
    }

    Instant due() {
        return due;
    }

    /** Notes work that can begin at this time. */
    void dueAt(Instant time) {
        due = time.isBefore(due) ? time : due;
    }

    /** Notes work that has begun, and can continue at this time. */
    void waitsUntil(Instant time) {
        dueAt(time);
        tally.waitsUntil(time);
    }

    /** Runs the checks before the first deletion of rows. */
    void beforeDeleting(Runnable checks) {
        if (!mayDeleteRows) {
            checks.run();
            mayDeleteRows = true;
        }
    }
}
