package io.culver.node.feature.takeover;

import io.culver.accounts.access.ExtraCredential;
import io.culver.accounts.credential.CredentialRepository;
import io.culver.accounts.credential.SealedCredentials;
import io.culver.accounts.directory.AccountTraces;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.node.feature.takeover.later.LaterRights;
import io.culver.storage.codec.SealingKeys;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Reads a store that is later than the restored one. Each failure is reported, and becomes an
 * {@link Unreadable}. Thread-safe.
 */
final class LaterStore implements AutoCloseable {
    /**
     * After this many reads have failed in a row, the store counts as away: each may wait for a
     * timeout.
     */
    static final int FAILURES = 32;

    /** A read has failed. */
    static final class Unreadable extends RuntimeException {
        private static final long serialVersionUID = 1;

        private Unreadable() {
            super(null, null, false, false);
        }
    }

    /**
     * What is left of an account.
     *
     * @param entry absent if the account is gone without a record
     */
    record Trace(Optional<DirectoryEntry> entry, boolean isDeleted) {}

    private final String place;
    private final OtherStores.Opened opened;
    private final AccountOwners owners;
    private final CredentialRepository credentials;
    private final Findings findings;
    private final AtomicInteger failuresInARow = new AtomicInteger();
    private volatile boolean isWhole = true;

    LaterStore(
            String place,
            OtherStores.Opened opened,
            AccountOwners owners,
            SealingKeys keys,
            Findings findings) {
        this.place = place;
        this.opened = opened;
        this.findings = findings;
        this.owners = owners;
        credentials =
                new CredentialRepository(
                        new SealedCredentials(opened.accounts().credentials(), keys));
    }

    /**
     * @param what names it in a report
     * @param read must not use the restored store
     */
    <T> T read(Object what, Function<OtherStores.Opened, T> read) {
        if (isAway()) {
            throw new Unreadable();
        }
        try {
            T value = read.apply(opened);
            failuresInARow.updateAndGet(it -> it < FAILURES ? 0 : it);
            return value;
        } catch (RuntimeException failure) {
            isWhole = false;
            boolean isDamage = failure instanceof MailException it && !it.isTemporary();
            if (!isDamage && failuresInARow.incrementAndGet() == FAILURES) {
                findings.unreadable(
                        place, "it does not answer, so the other accounts are not compared");
            }
            findings.unreadable(place, what + " (" + failure.getMessage() + ")");
            throw new Unreadable();
        }
    }

    boolean isAway() {
        return failuresInARow.get() >= FAILURES;
    }

    /** Whether no read has failed. */
    boolean isWhole() {
        return isWhole;
    }

    /**
     * Absent if this store has never had the account, as it was restored from an earlier backup.
     */
    Optional<Trace> trace(DirectoryEntry earlier) {
        return read(earlier.login(), it -> trace(earlier, it));
    }

    private static Optional<Trace> trace(DirectoryEntry earlier, OtherStores.Opened later) {
        var traces = new AccountTraces(later.accounts());
        AccountId id = earlier.account();
        Optional<DirectoryEntry> named =
                traces.named(
                        earlier,
                        () ->
                                later.store()
                                        .accountLog()
                                        .head(id)
                                        .filter(it -> !it.isClosed())
                                        .isPresent());
        if (named.isPresent()) {
            return Optional.of(new Trace(named, false));
        }
        Optional<DirectoryEntry> deleted =
                later.accounts().directory().findDeletion(id).map(Deletion::entry);
        boolean isKnown =
                deleted.isPresent()
                        || traces.wasDeleted(earlier.login())
                        || traces.wasGivenUp(earlier.login());
        return Optional.of(new Trace(deleted, true)).filter(_ -> isKnown);
    }

    List<ExtraCredential> credentials(DirectoryEntry account) {
        return read(
                "the credentials of " + account.login(), _ -> credentials.list(account.account()));
    }

    /** Absent if the account's log is gone. Loads the whole account. */
    Optional<LaterRights> rights(DirectoryEntry account) {
        AccountId id = account.account();
        return read(
                "the shares and filters of " + account.login(),
                it ->
                        it.store()
                                .accountLog()
                                .head(id)
                                .map(_ -> LaterRights.of(owners.wholeState(id).readAny().state())));
    }

    @Override
    public void close() {
        try (opened) {
            owners.close();
        }
    }
}
