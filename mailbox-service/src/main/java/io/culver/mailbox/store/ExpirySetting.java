package io.culver.mailbox.store;

import java.util.Optional;

/** An account's own periods for Trash and Junk. An absent one is as that of other accounts. */
public record ExpirySetting(Optional<ExpiryPeriod> trash, Optional<ExpiryPeriod> junk) {
    public static final ExpirySetting NONE = new ExpirySetting(Optional.empty(), Optional.empty());
}
