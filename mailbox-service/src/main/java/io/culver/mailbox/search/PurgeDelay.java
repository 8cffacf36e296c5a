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
        // A node of 0.5 would delete a copy that waits. A silent one must not make all accounts
        // purge.
        return peers.hasNodeBefore(Release.V0_6) || keepsNoPast(account)
                ? Duration.ZERO
                : within.minusDays(1);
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
