package io.culver.node.frame.access;

import io.culver.model.AccountId;

/** The users who let support see their senders and subjects. */
public interface Consents {
    boolean isGiven(AccountId account);
}
