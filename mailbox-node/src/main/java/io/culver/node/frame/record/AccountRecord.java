package io.culver.node.frame.record;

import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.StoredCredential;
import io.culver.accounts.store.StoredLogins;
import io.culver.mailbox.store.ExpirySetting;
import io.culver.mailbox.store.RetentionSetting;
import io.culver.mailbox.store.UidlPages;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * What an account has besides its log.
 *
 * @param credentials sealed for a standby, which has the same keys; open in a pack
 * @param logins without its version, which each site has for itself
 */
public record AccountRecord(
        DirectoryEntry entry,
        Optional<Instant> deleted,
        List<StoredCredential> credentials,
        Optional<StoredLogins> logins,
        Optional<RetentionSetting> retention,
        ExpirySetting expiry,
        List<UidlPages.Page> uidls) {
    public static final UUID NO_VERSION = new UUID(0, 0);

    public AccountRecord {
        logins = logins.map(it -> new StoredLogins(NO_VERSION, it.last(), it.logins()));
    }

    public AccountRecord withCredentials(List<StoredCredential> others) {
        return new AccountRecord(entry, deleted, others, logins, retention, expiry, uidls);
    }

    public AccountRecord withUidls(List<UidlPages.Page> pages) {
        return new AccountRecord(entry, deleted, credentials, logins, retention, expiry, pages);
    }

    public AccountRecord deletedAt(Optional<Instant> time) {
        return new AccountRecord(entry, time, credentials, logins, retention, expiry, uidls);
    }

    public AccountRecord withLogins(Optional<StoredLogins> others) {
        return new AccountRecord(entry, deleted, credentials, others, retention, expiry, uidls);
    }

    /** As {@link Deletion#isErased}. */
    public boolean isErased() {
        return deleted.filter(it -> new Deletion(entry, it).isErased()).isPresent();
    }
}
