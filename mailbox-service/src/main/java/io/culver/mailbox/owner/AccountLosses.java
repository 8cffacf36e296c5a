package io.culver.mailbox.owner;

import io.culver.mailbox.codec.CheckpointRoot;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.domain.NewContents;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.Life;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.runtime.Parallel;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * Finds out whether accounts have lost mail for good, and which mail they still have, so that
 * search indexes can follow. Loads no account. Thread-safe. ADR 0084
 *
 * <p>An account's <i>last loss</i> is the number of a change. It grows when a sweep has deleted
 * mail, and when a new life begins, which may lack mail of the one before; not after a gap in the
 * heartbeat, as the copies of indexes go back with the store. It is zero before the first.
 */
public final class AccountLosses {
    private static final int READS_AT_ONCE = 16;

    private final OwnerEnvironment environment;
    private final DamagedAccounts damaged;
    private volatile BiFunction<AccountId, ModSeq, ModSeq> reported = (_, lost) -> lost;

    AccountLosses(OwnerEnvironment environment, DamagedAccounts damaged) {
        this.environment = environment;
        this.damaged = damaged;
    }

    /** Sets what turns an account's last loss into the one that search nodes get. */
    public void reportBy(BiFunction<AccountId, ModSeq, ModSeq> function) {
        reported = function;
    }

    private ModSeq report(AccountId account) {
        return reported.apply(account, last(account));
    }

    /** The loss of each account for search nodes, in the same order. */
    public List<ModSeq> last(List<AccountId> accounts) {
        return Parallel.map(environment.executor(), READS_AT_ONCE, accounts, this::report);
    }

    /** The last loss, by two reads. Zero also if the account is deleted, or cannot be read now. */
    public ModSeq last(AccountId account) {
        try {
            return environment
                    .log()
                    .head(account)
                    .filter(it -> !it.isClosed())
                    .flatMap(Head::checkpoint)
                    .map(new CheckpointReader(account, environment)::root)
                    .map(AccountLosses::last)
                    .orElse(ModSeq.ZERO);
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            return ModSeq.ZERO; // damaged, which sweeping reports, or just replaced
        }
    }

    static ModSeq last(CheckpointRoot root) {
        ModSeq lost = root.retained().lost();
        List<Life> lives = root.counters().lives().deliberate();
        return lives.isEmpty() || lost.isAfter(lives.getLast().first())
                ? lost
                : lives.getLast().first();
    }

    /**
     * The contents that are neither swept nor hidden: those in mailboxes, and those that can be
     * restored. Replays the retained past. Can fail with {@code NO_SUCH_ACCOUNT}.
     */
    public NewContents kept(AccountId account) {
        return kept(account, new KeptContents(NewContents::of, -1));
    }

    /** The same for contents with more than so many octets. */
    public NewContents keptLarger(AccountId account, long octets) {
        return kept(account, new KeptContents(it -> NewContents.larger(it, octets), octets));
    }

    private NewContents kept(AccountId account, KeptContents kept) {
        Head head = damaged.requireHead(account);
        var past = new PastReader(account, environment, head);
        AccountState now =
                damaged.watch(account, head, () -> past.replayShown(Optional.empty(), kept));
        kept.emails.or(kept.inMailboxes.apply(now));
        return new NewContents(true, kept.emails, head.seq(), head.hash());
    }

    /** A replay visits only the entries that are not swept. */
    private static final class KeptContents implements PastVisitor {
        private final Roaring64Bitmap emails = new Roaring64Bitmap();
        private final Function<AccountState, Roaring64Bitmap> inMailboxes;
        private final long aboveOctets;
        private boolean hasBegun;

        KeptContents(Function<AccountState, Roaring64Bitmap> inMailboxes, long aboveOctets) {
            this.inMailboxes = inMailboxes;
            this.aboveOctets = aboveOctets;
        }

        @Override
        public boolean visit(AccountState before, ModSeq seq, Entry entry) {
            if (!hasBegun) {
                hasBegun = true;
                emails.or(inMailboxes.apply(before));
            }
            entry.change().contents().stream()
                    .filter(it -> it.size().octets() > aboveOctets)
                    .forEach(it -> emails.addLong(it.email().value()));
            return true;
        }
    }
}
