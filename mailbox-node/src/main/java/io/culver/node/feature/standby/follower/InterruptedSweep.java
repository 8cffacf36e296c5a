package io.culver.node.feature.standby.follower;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.NewContents;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.node.feature.standby.link.Primary;
import java.util.Optional;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * A legal hold can interrupt a sweep. Then the primary's past names deleted contents for as long as
 * the hold lasts. For one turn.
 */
final class InterruptedSweep {
    private final StandbyNode node;
    private final Primary primary;
    private final AccountId account;
    private Optional<Roaring64Bitmap> present = Optional.empty();

    InterruptedSweep(StandbyNode node, Primary primary, AccountId account) {
        this.node = node;
        this.primary = primary;
        this.account = account;
    }

    /**
     * Whether the account is under hold, and no mailbox at the primary has this missing content.
     */
    boolean mayHaveDeleted(EmailId email) {
        if (present.isEmpty() && node.owners().guard().keeps(account)) {
            AccountState state =
                    node.owners().shipped(account).stateOf(primary.snapshot(account, true));
            present = Optional.of(NewContents.of(state));
        }
        return present.filter(it -> !it.contains(email.value())).isPresent();
    }
}
