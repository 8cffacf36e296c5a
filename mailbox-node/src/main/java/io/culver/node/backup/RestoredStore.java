package io.culver.node.backup;

import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.contents.DamagedContents;
import io.culver.mailbox.contents.DeleteContents;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.BackupLimits;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.maildrop.AccountUidls;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.ContentDeleter;
import io.culver.mailbox.owner.LogBounds;
import io.culver.mailbox.owner.OwnerEnvironment;
import io.culver.mailbox.owner.OwnerMetrics;
import io.culver.mailbox.owner.Parallel;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.LoadedRows;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.upkeep.AccountLives;
import io.culver.mailbox.upkeep.VerifyAccount;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.HeapShare;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.OpId;
import io.culver.model.QuotaLimits;
import io.culver.node.transfer.move.AccountPart;
import io.culver.node.transfer.move.AccountReader;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/** A store into which the snapshots of a backup were loaded, and which no other process uses. */
public final class RestoredStore {
    private static final Duration FOR_EVER = Duration.ofDays(36_500);

    /** For deleted accounts: their removal may have begun, and does not mind damage. */
    private static final Listener IGNORING =
            new Listener() {
                @Override
                public void restored(LoginName login, boolean isCut) {}

                @Override
                public void damaged(LoginName login, String cause) {}
            };

    private final Store store;
    private final AccountStore accounts;
    private final LoadedRows rows;
    private final Instant begun;
    private final Executor threads;
    private final Clock clock;
    private final RandomGenerator random;
    private final ContentDeleter contents;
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
        contents = new DeleteContents(store.messages(), store.blobs());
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
    }

    /**
     * Marks the store as a copy, and begins a new life of each account, also of deleted ones. Can
     * be repeated after a failure.
     */
    public void repairAll(DeletionsMeanwhile deletions, Listener out) {
        labels.markAsCopy();
        new StoreCopy(accounts.registry(), clock).mark();
        rows.claimNames();
        deletions.ended().forEach(this::keepDeleted);
        List<Deletion> deleted = new ArrayList<>();
        accounts.directory().forEachDeletion(deleted::add);
        deleted.forEach(it -> settle(it, deletions));
        try (AccountOwners owners = owners(new SimpleMeterRegistry())) {
            var lives = new AccountLives(owners, store.uidls(), Peers.NONE, random);
            inGroups(deleted.stream().map(Deletion::entry).toList()::forEach, lives, IGNORING);
            inGroups(accounts.directory()::forEach, lives, out);
        }
    }

    /** An account that was undeleted after the names were copied has neither name nor record. */
    private void keepDeleted(Deletion deletion) {
        AccountId account = deletion.entry().account();
        if (!isNamed(deletion.entry()) && store.accountLog().head(account).isPresent()) {
            store.accountLog().close(account);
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
            store.accountLog().close(entry.account());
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

    private void inGroups(
            Consumer<Consumer<DirectoryEntry>> all, AccountLives lives, Listener out) {
        List<DirectoryEntry> group = new ArrayList<>();
        Runnable finish =
                () -> {
                    Parallel.map(threads, group, it -> tryRepair(it, lives))
                            .forEach(it -> it.accept(out));
                    group.clear();
                };
        all.accept(entry -> {
            group.add(entry);
            if (group.size() == BackupLimits.ACCOUNTS_AT_ONCE) {
                finish.run();
            }
        });
        finish.run();
    }

    private Consumer<Listener> tryRepair(DirectoryEntry entry, AccountLives lives) {
        try {
            boolean isCut = repair(entry.account());
            var _ = lives.begin(entry.account(), Optional.empty());
            return out -> out.restored(entry.login(), isCut);
        } catch (MailException failure) {
            if (failure.error() != MailError.CORRUPTION) {
                throw failure;
            }
            return out -> out.damaged(entry.login(), String.valueOf(failure.getMessage()));
        }
    }

    /** Returns whether the log was cut. Fails with {@code CORRUPTION} if the account is damaged. */
    boolean repair(AccountId account) {
        Head head =
                store.accountLog()
                        .head(account)
                        .orElseThrow(() ->
                                new MailException(MailError.CORRUPTION, "The account has no log"));
        LogCut.Result result = new LogCut(account, head, store.snapshots(), rows).cut(begun);
        deleteContentsFrom(account, result.nextEmail());
        labels.repair(account, result.nextEmail());
        return result.isCut();
    }

    /**
     * Contents are copied after the log, so some have email ids that the account will assign again.
     * A new message would be read with the octets of such an old one. The newest go first, so that
     * the others are found again after a failure.
     */
    private void deleteContentsFrom(AccountId account, EmailId first) {
        long end = first.value();
        for (List<EmailId> found = contentsFrom(account, end);
                !found.isEmpty();
                found = contentsFrom(account, end)) {
            end = found.stream().mapToLong(EmailId::value).max().orElseThrow() + 1;
        }
        for (; end > first.value(); end -= RetentionLimits.SWEPT_AT_ONCE) {
            long from = Math.max(first.value(), end - RetentionLimits.SWEPT_AT_ONCE);
            var _ =
                    contents.deleteAll(
                            account, LongStream.range(from, end).mapToObj(EmailId::new).toList());
        }
    }

    private List<EmailId> contentsFrom(AccountId account, long first) {
        return rows.contents(account, new EmailId(first), BackupLimits.UNUSED_EMAIL_IDS);
    }

    /**
     * Reads one account as {@link AccountReader} does. Its mailboxes get a new UIDVALIDITY, for an
     * unpack by an earlier version, which would assign known UIDs again.
     *
     * @param damage receives each message that is damaged or missing
     */
    public void read(LoginName login, Consumer<String> damage, Consumer<AccountPart> out) {
        DirectoryEntry entry = find(login);
        AccountId account = entry.account();
        var _ = repair(account);
        store.accountLog().setStatus(account, Head.Status.MOVING, Head.Status.OPEN);
        store.accountLog().open(account); // if its deletion had just begun
        var meters = new SimpleMeterRegistry();
        try (AccountOwners owners = owners(meters)) {
            new VerifyAccount(owners, store, new DamagedContents(meters))
                    .verify(account, true, new Differences(damage));
            var op = new OpId(new UUID(random.nextLong(), random.nextLong()));
            AccountOwner owner = owners.owner(account);
            new AccountUidls(store.uidls(), owners).keepAcrossRenewal(account, owner.current());
            var _ = owner.execute(op, new Request.RenewUidValidity());
            new AccountReader(owners, store, accounts)
                    .readToTheEnd(entry, ModSeq.ZERO, Set.of(), out);
        }
    }

    private DirectoryEntry find(LoginName login) {
        return login.spellings().stream()
                .flatMap(it -> accounts.directory().find(it).stream())
                .findFirst()
                .orElseThrow(() ->
                        new MailException(
                                MailError.NO_SUCH_ACCOUNT,
                                "The backup has no account %s: give its whole name, or a backup from before its deletion"
                                        .formatted(login)));
    }

    /** With a retention that never ends: the service that gets the account decides about that. */
    private AccountOwners owners(SimpleMeterRegistry meters) {
        var environment =
                new OwnerEnvironment(
                        store.accountLog(),
                        store.snapshots(),
                        store.retentions(),
                        contents,
                        clock,
                        random,
                        time -> LockSupport.parkNanos(time.toNanos()),
                        threads,
                        new OwnerMetrics(meters, OpenTelemetry.noop().getTracer("culver")),
                        FOR_EVER,
                        LogBounds.STANDARD,
                        QuotaLimits.NONE);
        return new AccountOwners(environment, HeapShare.OF_THIS_PROCESS.heap());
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
