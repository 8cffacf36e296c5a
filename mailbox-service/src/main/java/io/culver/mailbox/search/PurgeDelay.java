package io.culver.mailbox.search;

import io.culver.mailbox.store.RetentionSetting;
import io.culver.mailbox.store.RetentionSettings;
import io.culver.model.AccountId;
import java.time.Duration;

/**
 * How long the purge of an index with a copy waits for further losses. ADR 0101
 *
 * @param within from a sweep until its text is gone. The purge itself gets the last day
 */
public record PurgeDelay(Duration within, RetentionSettings retentions) {
    public Duration of(AccountId account) {
        return keepsNoPast(account) ? Duration.ZERO : within.minusDays(1);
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
