package io.culver.mailbox.upkeep;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.LifeLimits;
import io.culver.mailbox.maildrop.AccountUidls;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.UidlPages;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.OpId;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Begins new lives of accounts, wherever one goes on from a state that may not be its last. ADR
 * 0067
 */
public final class AccountLives {
    private static final Logger log = LoggerFactory.getLogger(AccountLives.class);

    private final AccountOwners owners;
    private final AccountUidls uidls;
    private final RandomGenerator random;

    public AccountLives(AccountOwners owners, UidlPages uidls, RandomGenerator random) {
        this.owners = owners;
        this.uidls = new AccountUidls(uidls, owners);
        this.random = random;
    }

    /**
     * Begins a life of an account that nobody uses, whatever its status is. Fails with {@code
     * CORRUPTION} if it is damaged.
     *
     * @param given the numbers of another life, if they are known
     * @return the state from which it goes on
     */
    @CanIgnoreReturnValue
    public AccountState begin(AccountId account, Optional<AccountState.Counters> given) {
        return tryToBegin(account, given)
                .orElseThrow(() ->
                        new MailException(
                                MailError.UNAVAILABLE,
                                "The account changes too fast to begin anew"));
    }

    private Optional<AccountState> tryToBegin(
            AccountId account, Optional<AccountState.Counters> given) {
        Optional<AccountState> before = Optional.empty();
        for (int attempt = 0; attempt < LifeLimits.ATTEMPTS && before.isEmpty(); attempt++) {
            before =
                    owners.wholeState(account)
                            .beginLife(given, it -> uidls.keepAcrossRenewal(account, it));
        }
        return before;
    }

    /**
     * Makes mail programs load an account anew, also while they use it. That begins a life, unless
     * the account is too busy. Fails unless the account accepts changes.
     */
    public void resync(AccountId account) {
        owners.statuses().requireOpen(account);
        if (!tryToBeginInUse(account)) {
            renewOnly(account);
        }
    }

    /** Makes a held account accept changes again, although its users may have worked elsewhere. */
    public void takeBack(AccountId account) {
        // While it is held, a failure leaves a state from which the call can be repeated.
        boolean needsRenewal =
                owners.statuses().of(account) == Head.Status.MOVING && !tryToBeginInUse(account);
        owners.statuses().release(account);
        if (needsRenewal) {
            renewOnly(account);
        }
    }

    private boolean tryToBeginInUse(AccountId account) {
        boolean hasBegun =
                owners.owner(account).current().lives().deliberate().size() < LifeLimits.LIVES
                        && tryToBegin(account, Optional.empty()).isPresent();
        if (hasBegun) {
            var _ = owners.owner(account).current(); // notifies its sessions
        }
        return hasBegun;
    }

    private void renewOnly(AccountId account) {
        uidls.keepAcrossRenewal(account, owners.owner(account).current());
        owners.owner(account).execute(OpId.random(random), new Request.RenewUidValidity());
        log.atWarn()
                .addKeyValue("account", account)
                .log(
                        "Account has a new UIDVALIDITY, but skips no numbers; after a restore, repeat the resync once it is idle and all nodes are upgraded");
    }
}
