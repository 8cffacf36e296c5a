package io.culver.mailbox.receiver;

import io.culver.mailbox.store.LogPosition;
import io.culver.mailbox.store.LogPositions.Stored;
import io.culver.model.AccountId;
import java.util.Optional;

/**
 * One receiver's positions, in rows of its own or in shared ones. {@link StoredPositions} describes
 * the methods.
 */
public interface Positions {
    /** The number by which another node is asked to send what waits. */
    int number();

    Optional<Stored> find(AccountId account);

    boolean advance(AccountId account, Stored begun, LogPosition reached, boolean isAtEnd);

    void confirm(AccountId account, Stored begun, LogPosition reached, boolean isAtEnd);

    void forget(AccountId account, Stored row);
}
