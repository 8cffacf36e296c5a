package io.culver.transfer.mailfile;

import io.culver.model.SpecialUse;
import java.util.Optional;

/**
 * A folder of an import source or an export. In this code, folders belong to files and other
 * servers, and mailboxes to the account.
 *
 * @param name its levels separated by {@code /}; empty for INBOX, or if the source has only one
 *     folder
 * @param isSubscribed also true if the source has no subscriptions, so that imported mail is
 *     visible
 * @param use its special use, if the source has one. RFC 6154
 */
public record FoundFolder(String name, boolean isSubscribed, Optional<SpecialUse> use) {
    /** A subscribed folder without special use. */
    public static FoundFolder of(String name) {
        return new FoundFolder(name, true, Optional.empty());
    }
}
