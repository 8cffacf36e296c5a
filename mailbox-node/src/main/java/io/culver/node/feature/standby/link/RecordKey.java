package io.culver.node.feature.standby.link;

import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.accounts.store.SharingRecords;
import io.culver.mailbox.store.LogPositions;
import io.culver.model.AccountId;
import java.util.UUID;

/**
 * Names what is shipped as a whole: an account, or a record that belongs to none. Its fields are
 * stored.
 */
public record RecordKey(Kind kind, String section, String name) {
    public static final RecordKey SCRIPTS = new RecordKey(Kind.SCRIPTS, "sieve", "global");

    public enum Kind {
        ACCOUNT,
        REGISTRY,
        SHARING,
        SCRIPTS
    }

    public static RecordKey of(AccountId account) {
        return new RecordKey(Kind.ACCOUNT, "account", account.toString());
    }

    public static RecordKey of(Registry.Row row) {
        return new RecordKey(Kind.REGISTRY, row.section(), row.name());
    }

    public static RecordKey ofShare(AccountId user, AccountId owner) {
        return new RecordKey(Kind.SHARING, user.toString(), owner.toString());
    }

    public boolean isAccount() {
        return kind == Kind.ACCOUNT;
    }

    /** That of the account, or one that no account has. */
    public AccountId id() {
        return isAccount()
                ? new AccountId(UUID.fromString(name))
                : SharingRecords.derived(kind.name(), section + "\0" + name);
    }

    public int part() {
        return partOf(LogPositions.Receiver.STANDBY.sliceOf(id()));
    }

    public static int partOf(DirectorySlice slice) {
        return slice.index() % SiteLimits.PARTS;
    }

    @Override
    public String toString() {
        return (kind == Kind.SHARING ? "share or group " : "") + section + " " + name;
    }
}
