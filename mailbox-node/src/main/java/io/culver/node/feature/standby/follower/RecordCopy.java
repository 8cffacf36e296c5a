package io.culver.node.feature.standby.follower;

import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.Registry;
import io.culver.accounts.store.SharingRecords;
import io.culver.mailbox.contents.StoredGlobalScripts;
import io.culver.mailbox.store.IndexManifest;
import io.culver.mailbox.store.IndexManifests;
import io.culver.mailbox.store.LogPositions;
import io.culver.mailbox.store.SharedPositionRows;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.standby.link.SiteRole;
import io.culver.node.feature.standby.link.Unsent;
import io.culver.node.feature.standby.store.SiteRecords;
import io.culver.node.frame.record.AccountRecord;
import io.culver.node.frame.record.AccountRecords;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Writes what the primary has besides its logs. Each write expects what was here before the primary
 * was asked, so that an old answer cannot replace a newer one.
 */
public record RecordCopy(StandbyNode node) {
    private AccountStore accounts() {
        return node.here().guardedAccounts();
    }

    static void require(boolean isWritten) {
        if (!isWritten) {
            throw new MailException(MailError.UNAVAILABLE, "It was changed while it was fetched");
        }
    }

    /** Writes all but the names. */
    public void write(AccountRecord before, AccountRecord next) {
        // An erasure at the primary must not take the credentials from the standby's history.
        AccountRecord kept =
                next.isErased() ? before.withLogins(next.logins().or(before::logins)) : next;
        new AccountRecords(node.store(), accounts()).write(before, kept, node::newId);
    }

    /**
     * Fetches and writes a record that belongs to no account. Fails afterwards if no key here opens
     * it.
     */
    void fetch(Primary primary, RecordKey key) {
        Optional<Octets> before = node.records().row(key);
        Optional<Octets> next = primary.row(key);
        if (key.kind() == RecordKey.Kind.REGISTRY) {
            Function<Octets, Registry.Row> row =
                    it -> new Registry.Row(key.section(), key.name(), it);
            if (!before.equals(next)) {
                new ShippedHolds(node).beforeWriting(key, before, next);
                require(Registry.swap(accounts().registry(), before.map(row), next.map(row)));
            }
            var _ =
                    next.filter(_ ->
                                    key.section().startsWith("receiver")
                                            && !key.name().startsWith("@"))
                            .map(row)
                            .map(node.core().secrets()::open);
        } else if (!before.equals(next)) {
            if (key.kind() == RecordKey.Kind.SHARING) {
                writeShare(key, next);
            } else {
                writeScripts(next);
            }
        }
    }

    private void writeShare(RecordKey key, Optional<Octets> next) {
        AccountId user = SiteRecords.id(key.section());
        AccountId owner = SiteRecords.id(key.name());
        next.map(it -> SharingRecords.Owner.parse(owner, it.utf8()))
                .ifPresentOrElse(
                        it -> accounts().sharing().put(user, it),
                        () -> accounts().sharing().delete(user, owner));
    }

    private void writeScripts(Optional<Octets> next) {
        IndexManifests rows = node.store().indexManifests();
        Optional<UUID> version = rows.find(StoredGlobalScripts.ROW).map(IndexManifest::version);
        require(
                next.isPresent()
                        ? rows.swap(
                                StoredGlobalScripts.ROW,
                                version,
                                new IndexManifest(node.newId(), next.get()))
                        : version.isEmpty() || rows.delete(StoredGlobalScripts.ROW, version.get()));
    }

    /** Tries once more if the positions are no longer those from before. */
    void replaceUnsent(AccountId account, Unsent before, Unsent next) {
        require(
                writeUnsent(account, before, next)
                        || writeUnsent(account, node.records().unsent(account), next));
    }

    /** Returns false if the positions are no longer those from before. */
    boolean writeUnsent(AccountId account, Unsent before, Unsent next) {
        if (before.equals(next)) {
            return true;
        }
        if (node.here().site().recent().role() != SiteRole.STANDBY) {
            return false;
        }
        Set<LogPositions.Receiver> receivers = new HashSet<>(before.own().keySet());
        receivers.addAll(next.own().keySet());
        return (before.shared().equals(next.shared())
                        || writeShared(account, before.shared(), next.shared()))
                && receivers.stream()
                        .filter(it -> it.number() != LogPositions.Receiver.STANDBY.number())
                        .allMatch(it ->
                                writePosition(
                                        account, it, before.own().get(it), next.own().get(it)));
    }

    private boolean writeShared(AccountId account, Optional<Octets> before, Optional<Octets> next) {
        SharedPositionRows rows = node.store().positions().shared();
        Optional<SharedPositionRows.Found> row = rows.find(account);
        if (!row.map(SharedPositionRows.Found::value).equals(before)) {
            return false;
        }
        if (next.isPresent()) {
            return rows.swap(
                    account, row.map(SharedPositionRows.Found::version), node.newId(), next.get());
        }
        rows.delete(account, row.orElseThrow());
        return true;
    }

    private boolean writePosition(
            AccountId account,
            LogPositions.Receiver receiver,
            Unsent.@Nullable Position before,
            Unsent.@Nullable Position next) {
        LogPositions rows = node.store().positions();
        Optional<LogPositions.Stored> row = rows.find(receiver, account);
        if (next != null) {
            return next.equals(before)
                    || rows.swap(
                            receiver,
                            account,
                            row.map(LogPositions.Stored::version),
                            new LogPositions.Stored(
                                    node.newId(), node.newId(), next.reached(), next.lastBase()));
        }
        return row.isEmpty()
                || (new Unsent.Position(row.get().position(), row.get().lastBase()).equals(before)
                        && rows.delete(receiver, account, row.get().version()));
    }
}
