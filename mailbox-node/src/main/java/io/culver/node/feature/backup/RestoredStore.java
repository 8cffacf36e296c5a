package io.culver.node.feature.backup;

import io.culver.accounts.directory.AccountDeletion;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.contents.DamagedContents;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.heartbeat.Heartbeat;
import io.culver.mailbox.limits.BackupLimits;
import io.culver.mailbox.maildrop.AccountUidls;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.LoadedRows;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.upkeep.VerifyAccount;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.OpId;
import io.culver.node.admin.recipient.WaitingPeriod;
import io.culver.node.feature.hold.store.HoldStore;
import io.culver.node.feature.transfer.move.AccountPart;
import io.culver.node.feature.transfer.move.AccountReader;
import io.culver.node.feature.webhook.feed.LostEvents;
import io.culver.storage.catalogue.Catalogue;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** A store into which the snapshots of a backup were loaded. */
public final class RestoredStore {
    private final Store store;
    private final AccountStore accounts;
    private final LoadedRows rows;
    private final Instant begun;
    private final Executor threads;
    private final Clock clock;
    private final RandomGenerator random;

    private final RestoredLabels labels;

    /**
     * Changes nothing yet.
     *
     * @param begun when the backup began, by Cassandra's clock
     */
    public RestoredStore(
            Store store,
            AccountStore accounts,
            LoadedRows rows,
            Instant begun,
            Executor threads,
            Clock clock,
            RandomGenerator random) {
        this.clock = clock;
        this.random = random;
        this.store = store;
        this.accounts = accounts;
        this.rows = rows;
        this.begun = begun;
        this.threads = threads;

        labels = new RestoredLabels(store, begun);
    }

    /** Receives the outcome for each account that has a name. Called by one thread at a time. */
    public interface Listener {
        /**
         * The account can be opened.
         *
         * @param isCut whether its log was cut at a gap
         */
        void restored(LoginName login, boolean isCut);

        /** The account is left as it was loaded. */
        void damaged(LoginName login, String cause);

        /** The account is renewed once its key is back. */
        default void lacksKey(LoginName login) {
            damaged(login, Renewals.WITHOUT_KEY);
        }
    }

    /**
     * The same, and calls {@code opened} before the pass over all accounts. From then on nodes may
     * use the store, and finish the work after a failure.
     */
    public void repairAll(DeletionsMeanwhile deletions, Runnable opened, Listener out) {
        labels.markAsCopy();
        new StoreCopy(accounts.registry(), clock).mark();
        markHolds();
        Heartbeat.forget(accounts.registry());
        new LostEvents(accounts.registry(), clock).record();
        new WaitingPeriod(accounts.registry(), clock).begin();
        AccountDeletion.forgetPositions(accounts, clock, random);
        rows.claimNames();
        deletions.ended().forEach(this::keepDeleted);
        List<Deletion> deleted = new ArrayList<>();
        accounts.directory().forEachDeletion(deleted::add);
        deleted.forEach(it -> settle(it, deletions));
        var marks = new RestoreMarks(accounts.registry());
        RestoreMarks.Restore restore = marks.begin(begun, random);
        opened.run();
        try (AccountOwners owners = Renewals.owners(store, threads, clock, random)) {
            int atOnce = BackupLimits.ACCOUNTS_AT_ONCE;
            new Renewals(store, marks, restore, Optional.of(rows), owners, atOnce)
                    .renewAll(
                            accounts.directory(),
                            threads,
                            atOnce,
                            (login, it) -> report(login, it, out));
        }
    }

    private static void report(LoginName login, Renewals.Outcome outcome, Listener out) {
        if (outcome.awaitsKey()) {
            out.lacksKey(login);
        } else if (outcome.damage().isPresent()) {
            out.damaged(login, outcome.damage().get());
        } else {
            out.restored(login, outcome.isCut());
        }
    }

    /** A first hold that was placed during the backup is missing in its list of versions. */
    private void markHolds() {
        var holds = new HoldStore(accounts.registry(), store.marks(), clock);
        if (holds.matters().stream().findAny().isPresent()) {
            store.marks().markHolds();
        }
    }

    /** An account that was undeleted after the names were copied has neither name nor record. */
    private void keepDeleted(Deletion deletion) {
        AccountId account = deletion.entry().account();
        if (!isNamed(deletion.entry()) && store.accountLog().head(account).isPresent()) {
            AccountLog.close(store.accountLog(), account);
            rows.record(deletion);
        }
    }

    /** An account that was deleted after the names were copied has both. */
    private void settle(Deletion deletion, DeletionsMeanwhile deletions) {
        DirectoryEntry entry = deletion.entry();
        Optional<Head> head = store.accountLog().head(entry.account());
        if (head.isEmpty()) {
            return;
        }
        if (deletions.begun().contains(entry.account())) {
            AccountLog.close(store.accountLog(), entry.account());
            if (isNamed(entry)) {
                var _ = accounts.directory().delete(entry.login(), deletion.time());
            }
        } else if (!head.get().isClosed() && isNamed(entry)) { // and undeleted again
            accounts.directory().forgetDeletion(entry.account());
        }
    }

    private boolean isNamed(DirectoryEntry entry) {
        return accounts.directory()
                .find(entry.login())
                .filter(it -> it.account().equals(entry.account()))
                .isPresent();
    }

    /**
     * Reads one account as {@link AccountReader} does. Its mailboxes get a new UIDVALIDITY, for an
     * unpack by an earlier version, which would assign known UIDs again.
     *
     * @param damage receives each message that is damaged or missing
     */
    public void read(
            LoginName login,
            Catalogue catalogue,
            Consumer<String> damage,
            Consumer<AccountPart> out) {
        DirectoryEntry entry = find(accounts, login);
        AccountId account = entry.account();
        Head head =
                store.accountLog()
                        .head(account)
                        .orElseThrow(() ->
                                new MailException(MailError.CORRUPTION, "The account has no log"));
        var _ =
                new AccountRepair(
                                store,
                                rows,
                                new RestoreMarks(accounts.registry())
                                        .restore()
                                        .map(RestoreMarks.Restore::begun)
                                        .orElse(begun))
                        .repair(account, head);
        store.accountLog().setStatus(account, Head.Status.MOVING, Head.Status.OPEN);
        AccountLog.open(store.accountLog(), account); // if its deletion had just begun
        var meters = new SimpleMeterRegistry();
        try (AccountOwners owners = Renewals.owners(store, threads, clock, random)) {
            new VerifyAccount(owners, store, new DamagedContents(meters))
                    .verify(account, true, new Differences(damage));
            var op = OpId.random(random);
            AccountOwner owner = owners.owner(account);
            new AccountUidls(store.uidls(), owners).keepAcrossRenewal(account, owner.current());
            owner.execute(op, new Request.RenewUidValidity());
            new AccountReader(owners, store, accounts, catalogue)
                    .readToTheEnd(entry, ModSeq.ZERO, Set.of(), out);
        }
    }

    /** Fails unless the backup has the account. */
    public static DirectoryEntry find(AccountStore accounts, LoginName login) {
        return login.spellings().stream()
                .flatMap(it -> accounts.directory().find(it).stream())
                .findFirst()
                .orElseThrow(() ->
                        new MailException(
                                MailError.NO_SUCH_ACCOUNT,
                                "The backup has no account %s: give its whole name, or a backup from before its deletion"
                                        .formatted(login)));
    }

    private record Differences(Consumer<String> out) implements VerifyAccount.Listener {
        @Override
        public void progress(long entries, long messages) {}

        @Override
        public void difference(String what) {
            out.accept(what);
        }
    }
}
