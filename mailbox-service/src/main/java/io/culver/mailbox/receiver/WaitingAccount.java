package io.culver.mailbox.receiver;

import io.culver.mailbox.limits.ReceiverLimits;
import io.culver.mailbox.owner.Bookmark;
import io.culver.model.AccountId;
import java.util.Optional;

/** What a node remembers of an account between its turns. One sender uses it at a time. */
public final class WaitingAccount {
    private final AccountId account;
    private Optional<Bookmark> bookmark;
    private boolean isRequested;
    private int storeFailures;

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

    public AccountId account() {
        return account;
    }

    public Optional<Bookmark> bookmark() {
        return bookmark;
    }

    public void remember(Optional<Bookmark> other) {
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
        return ++storeFailures < ReceiverLimits.STORE_ATTEMPTS;
    }

    void storeWorked() {
        storeFailures = 0;
    }
}
