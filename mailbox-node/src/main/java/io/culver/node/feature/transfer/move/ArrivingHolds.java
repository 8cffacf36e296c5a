package io.culver.node.feature.transfer.move;

import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.node.feature.hold.store.Hold;
import io.culver.node.feature.hold.store.HoldStore;
import io.culver.node.frame.api.Table;
import java.util.List;
import java.util.Optional;

/**
 * Places the legal holds of accounts that arrive. They are stored before an account gets its names,
 * so that it is never without them. If it gets none, they are withdrawn, as they would bar every
 * further attempt.
 */
public record ArrivingHolds(HoldStore store, AccountLog logs) {

    /** The ids of the matters whose holds came with an account that may have no names yet. */
    public record Unconfirmed(List<String> matters) {}

    /** Fails with {@code CANNOT} unless the caller may place holds. */
    void requireWelcome(AccountPart.Terms terms) {
        if (!terms.isByOperator()) {
            throw new MailException(
                    MailError.CANNOT, "The account cannot be transferred now: ask the operator");
        }
    }

    void place(AccountId account, Octets carried) {
        List<Hold> holds = CarriedHolds.decode(carried);
        var mark = new Unconfirmed(holds.stream().map(Hold::matter).toList());
        marks(account).put(account.toString(), mark);
        store.accept(account, holds);
    }

    /** To be called once the account has its names. */
    void confirm(AccountId account) {
        try {
            marks(account).delete(account.toString());
        } catch (MailException _) {
            // The account has arrived. The mark means nothing while it has names, or is deleted.
        }
    }

    /** Whether an account without names is what an interrupted arrival has left. */
    boolean areUnconfirmed(AccountId account) {
        return unconfirmed(account).isPresent();
    }

    /**
     * Only for an account without names. Can be repeated. The round of releases tidies the matters.
     */
    void withdrawUnconfirmed(AccountId account) {
        for (String matter : unconfirmed(account).map(Unconfirmed::matters).orElse(List.of())) {
            store.change(account, matter, _ -> Optional.empty());
        }
    }

    private Optional<Unconfirmed> unconfirmed(AccountId account) {
        return marks(account)
                .findIfSound(account.toString())
                .filter(_ -> logs.head(account).filter(Head::isOpen).isPresent());
    }

    private Table<Unconfirmed> marks(AccountId account) {
        return new Table<>(store.registry(), MoveSections.ARRIVING.of(account), Unconfirmed.class);
    }
}
