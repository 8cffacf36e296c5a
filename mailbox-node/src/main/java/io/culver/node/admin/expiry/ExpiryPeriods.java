package io.culver.node.admin.expiry;

import io.culver.mailbox.store.ExpiryPeriod;
import io.culver.mailbox.store.ExpirySetting;
import io.culver.model.SpecialUse;

/** After how many days mail is expunged from Trash, and from Junk. */
public record ExpiryPeriods(ExpiryPeriod trash, ExpiryPeriod junk) {
    public static final ExpiryPeriods NEVER =
            new ExpiryPeriods(ExpiryPeriod.NEVER, ExpiryPeriod.NEVER);

    /** The periods of an account with this setting, if these are the standard. */
    ExpiryPeriods with(ExpirySetting own) {
        return new ExpiryPeriods(own.trash().orElse(trash), own.junk().orElse(junk));
    }

    ExpiryPeriod of(SpecialUse kind) {
        return kind == SpecialUse.TRASH ? trash : junk;
    }
}
