package io.culver.mailbox.owner;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.util.function.Function;

/**
 * Reads and sets whether an account is open, closed, held for a move, or follows another server.
 * The status is in the head of the account's log, so it applies on all nodes. Thread-safe.
 */
public final class AccountStatuses {
    private final AccountLog log;
    private final DamagedAccounts damaged;
    private final ResidentAccounts owners;
    private final Function<AccountId, WholeState> wholeState;

    AccountStatuses(
            AccountLog log,
            DamagedAccounts damaged,
            ResidentAccounts owners,
            Function<AccountId, WholeState> wholeState) {
        this.log = log;
        this.damaged = damaged;
        this.owners = owners;
        this.wholeState = wholeState;
    }

    /** Whether the account accepts changes, or why not. Fails with {@code NO_SUCH_ACCOUNT}. */
    public Head.Status of(AccountId account) {
        return damaged.requireHead(account).status();
    }

    /** Fails unless the account accepts changes. See {@link Head#requireOpen} */
    public void requireOpen(AccountId account) {
        damaged.requireHead(account).requireOpen();
    }

    /** Drops what this node has read of an account. */
    public void forget(AccountId account) {
        owners.remove(account);
    }

    /** Whether the account follows another server. */
    public boolean isFollowing(AccountId account) {
        return log.head(account).filter(Head::isFollowing).isPresent();
    }

    /**
     * Makes an account inaccessible on all nodes. Sessions that have it open lose access when they
     * next read its log. The account's data are kept.
     */
    public void close(AccountId account) {
        AccountLog.close(log, account);
        owners.remove(account);
        var _ = damaged.head(account); // a deleted account does not count as damaged
    }

    /**
     * Makes a closed account accessible again, unless it followed another server. Fails with {@code
     * NO_SUCH_ACCOUNT} if it has been removed.
     */
    public void open(AccountId account) {
        boolean follows =
                log.head(account)
                        .filter(Head::isClosed)
                        .filter(wholeState.apply(account)::wasFollowing)
                        .isPresent();
        log.setStatus(
                account, Head.Status.CLOSED, follows ? Head.Status.FOLLOWING : Head.Status.OPEN);
    }

    /**
     * Makes an account refuse changes on all nodes, as it is being moved to another service. It can
     * still be read. Fails with {@code CORRUPTION} if the account is damaged.
     *
     * @return whether it accepted changes before
     */
    @CanIgnoreReturnValue
    public boolean hold(AccountId account) {
        boolean wasOpen = damaged.requireHead(account).isOpen();
        log.setStatus(account, Head.Status.OPEN, Head.Status.MOVING);
        Head held = damaged.requireHead(account);
        if (held.status() != Head.Status.MOVING) {
            held.requireOpen();
            throw new MailException(MailError.UNAVAILABLE, "The account was released meanwhile");
        }
        return wasOpen;
    }

    /** Makes an account accept changes again that was held for a move. */
    public void release(AccountId account) {
        log.setStatus(account, Head.Status.MOVING, Head.Status.OPEN);
    }
}
