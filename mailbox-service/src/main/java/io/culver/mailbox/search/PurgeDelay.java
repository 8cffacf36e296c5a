package io.culver.mailbox.search;

import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.store.RetentionSetting;
import io.culver.mailbox.store.RetentionSettings;
import io.culver.model.AccountId;
import io.culver.model.Release;
import java.time.Duration;

/**
 * How long the purge of an index with a copy waits for further losses. ADR 0101
 *
 * @param within from a sweep until its text is gone. The purge itself gets the last day
 */
public record PurgeDelay(Duration within, Peers peers, RetentionSettings retentions) {
    public Duration of(AccountId account) {
        return hasEarlierNode() || keepsNoPast(account) ? Duration.ZERO : within.minusDays(1);
    }

    /**
     * It would delete a copy that waits. A node that does not answer must not make all accounts
     * purge.
     */
    private boolean hasEarlierNode() {
        return peers.others().stream()
                .flatMap(it -> it.release().stream())
                .anyMatch(it -> it.isBefore(Release.V0_6));
    }

    /** That is how an operator erases expunged mail. */
    private boolean keepsNoPast(AccountId account) {
        return retentions
                .find(account)
                .flatMap(RetentionSetting::period)
                .filter(Duration::isZero)
                .isPresent();
    }
}
