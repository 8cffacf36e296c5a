package io.culver.mailbox.upkeep;

import io.culver.accounts.directory.MailLifecycle;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Confirmations;
import io.culver.mailbox.domain.OpenCommit;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.sharing.AclIdentifiers;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.NameForm;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.model.SpecialUse;
import io.culver.runtime.Parallel;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Creates, closes and removes the logs of accounts that are added and deleted. */
public final class AccountLogLifecycle implements MailLifecycle {
    private static final List<SpecialUse> USUAL =
            List.of(
                    SpecialUse.ARCHIVE,
                    SpecialUse.DRAFTS,
                    SpecialUse.JUNK,
                    SpecialUse.SENT,
                    SpecialUse.TRASH);

    private static final int READS_AT_ONCE = 16;

    private final AccountLog log;
    private final AccountOwners owners;
    private final Consumer<AccountId> indexCopies;
    private final Executor threads;

    /**
     * Uses these logs and their owners.
     *
     * @param indexCopies deletes the copy of an account's search index
     * @param threads run reads that block
     */
    public AccountLogLifecycle(
            AccountLog log,
            AccountOwners owners,
            Consumer<AccountId> indexCopies,
            Executor threads) {
        this.log = log;
        this.owners = owners;
        this.indexCopies = indexCopies;
        this.threads = threads;
    }

    @Override
    public void create(AccountId account, Map<QuotaResource, QuotaSetting> quota) {
        log.create(account, Head.EMPTY);
        List<Request> requests = new ArrayList<>();
        add(requests, MailboxName.INBOX, Optional.empty());
        for (SpecialUse use : USUAL) {
            // The mailbox Sent has the use \Sent, and so on. RFC 6154 §2
            add(requests, new MailboxName(use.attribute().substring(1)), Optional.of(use));
        }
        if (!quota.isEmpty()) {
            requests.add(new Request.SetQuota(quota));
        }
        owners.owner(account).executeAll(requests);
    }

    private static void add(List<Request> requests, MailboxName name, Optional<SpecialUse> use) {
        requests.add(new Request.CreateMailbox(name, use));
        requests.add(new Request.Subscribe(name));
    }

    @Override
    public void discard(AccountId account) {
        owners.statuses().close(account);
        owners.retention().remove(account, () -> {});
    }

    /** One read for each, without loading them. An account has a log before it has a name. */
    @Override
    public List<AccountId> existing(List<AccountId> accounts) {
        return Parallel.map(threads, READS_AT_ONCE, accounts, this::ifExisting).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<AccountId> ifExisting(AccountId account) {
        try {
            return log.head(account).filter(it -> !it.isClosed()).map(_ -> account);
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            return Optional.of(account);
        }
    }

    @Override
    public Map<QuotaResource, QuotaSetting> quotaSettings(AccountId account) {
        return owners.wholeState(account).quotaSettings();
    }

    @Override
    public Shares shares(AccountId account) {
        try {
            return AclIdentifiers.shares(owners.owner(account).current());
        } catch (MailException failure) {
            if (isPassing(account, failure)) {
                throw failure;
            }
            return Shares.NONE;
        }
    }

    @Override
    public boolean isClosed(AccountId account) {
        return ifExisting(account).isEmpty() && log.head(account).isPresent();
    }

    @Override
    public Optional<String> nameForm(AccountId account) {
        try {
            return owners.annotations(account)
                    .map(it -> NameForm.in(it.values()).map(NameForm::text).orElse(""));
        } catch (MailException _) {
            return Optional.empty(); // the account's own node reports the reason
        }
    }

    @Override
    public void close(AccountId account) {
        owners.statuses().close(account);
    }

    @Override
    public void open(AccountId account) {
        owners.statuses().open(account);
    }

    @Override
    public boolean followsStanding(AccountId account) {
        try {
            return Confirmations.concern(owners.owner(account).currentOutline());
        } catch (MailException failure) {
            return isPassing(account, failure);
        }
    }

    @Override
    public void followDisabling(AccountId account, boolean isDisabled) {
        endConfirmations(account, isDisabled, it -> it.isDisabled() != isDisabled);
    }

    @Override
    public void followLeaving(AccountId account) {
        endConfirmations(account, false, _ -> true);
    }

    private void endConfirmations(
            AccountId account, boolean isDisabled, Predicate<Confirmations> areOutdated) {
        Predicate<AccountState> isDue =
                it -> Confirmations.concern(it) && areOutdated.test(Confirmations.of(it));
        Consumer<OpenCommit> ending =
                commit -> {
                    if (isDue.test(commit.state())) {
                        commit.add(Confirmations.none(commit.state(), isDisabled).request());
                    }
                };
        try {
            AccountOwner owner = owners.owner(account);
            if (isDue.test(owner.currentOutline())) {
                owner.executeTogether("standing", ending);
            }
        } catch (MailException failure) {
            if (isPassing(account, failure)) {
                throw failure;
            }
        }
    }

    /** Otherwise the account is closed, damaged or follows another server, and has no guests. */
    private boolean isPassing(AccountId account, MailException failure) {
        return failure.isTemporary() && !owners.statuses().isFollowing(account);
    }

    @Override
    public void requireKey(AccountId account) {
        if (owners.guard().lacksKey(account)) {
            throw Cause.MISSING_KEY.because("run 'culver encryption recover-key' first");
        }
    }

    @Override
    public void deleteIndex(AccountId account) {
        indexCopies.accept(account);
    }

    @Override
    public boolean deleteContents(AccountId account) {
        try {
            owners.retention().removeContents(account);
            return true;
        } catch (MailException failure) {
            if (failure.error() == MailError.CANNOT && owners.guard().keeps(account)) {
                return false;
            }
            throw failure;
        }
    }

    @Override
    public Instant removedSoon(AccountId account) {
        return owners.retention().removedSoon(account);
    }

    @Override
    public boolean isWithinRetention(AccountId account, Instant deleted) {
        return owners.retention().isWithin(account, deleted);
    }

    @Override
    public boolean isMoved(AccountId account) {
        return log.head(account).filter(it -> it.status() == Head.Status.MOVING).isPresent();
    }
}
