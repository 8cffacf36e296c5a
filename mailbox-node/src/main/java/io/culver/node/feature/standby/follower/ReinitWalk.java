package io.culver.node.feature.standby.follower;

import io.culver.mailbox.codec.EntryCodec;
import io.culver.mailbox.owner.ShippedLog;
import io.culver.model.AccountId;
import io.culver.model.EntryId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.standby.link.LinkFailure;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.link.SiteRole;
import io.culver.node.feature.standby.store.LeftOut;
import io.culver.node.feature.standby.store.SiteRows;
import io.culver.node.frame.walk.AllAccounts;
import io.culver.node.frame.walk.WalkListener;
import io.culver.node.frame.walk.WalkPosition;
import io.culver.node.frame.walk.job.AccountJob;
import io.culver.node.frame.walk.job.JobOrder;
import io.culver.node.frame.walk.job.News;
import io.culver.runtime.schedule.Step;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Discards the accounts that passes cannot follow, but have not left out: a part has room for
 * {@link SiteLimits#LEFT_OUT}, and a restored primary has forked all. Thread-safe.
 */
public final class ReinitWalk {
    private static final int SAVED_EVERY = 1_000;

    /** How many pauses between passes a job waits for its copy. */
    private static final int WAITS = 600;

    /** Keeps the copy of an account before it is discarded. */
    public interface Keeper {
        /** Calls {@code step} now and then. */
        void keep(AccountId account, Runnable step);
    }

    private final StandbyNode node;
    private final AllAccounts all;
    private final AccountJob discarding;

    /** Offers the job to the other nodes. */
    public ReinitWalk(StandbyNode node, AllAccounts all) {
        this.node = node;
        this.all = all;
        discarding = all.jobs().offer(job("site-reinit", SiteLimits.AT_ONCE, Optional.empty()));
    }

    private AccountJob job(String name, int atOnce, Optional<Keeper> keeper) {
        return new AccountJob(
                name, AccountJob.Kind.STORE, atOnce, (order, out) -> visit(order, keeper, out));
    }

    /**
     * Resumes an interrupted walk, or begins one.
     *
     * @param keeper if present, all jobs run on this node, which has the directory for the packs
     * @param discarded gets the number of further accounts, which may be zero
     * @return false if it has skipped accounts under legal hold, as there is no keeper
     */
    public boolean run(Optional<Keeper> keeper, LongConsumer discarded) {
        int epoch = node.rows().completeness().epoch();
        Optional<String> after =
                node.rows().reinit().filter(it -> it.epoch() == epoch).map(SiteRows.Reinit::after);
        AccountJob job =
                keeper.map(_ -> job("site-reinit-keep", SiteLimits.SNAPSHOTS, keeper))
                        .orElse(discarding);
        var listener = new Listener(epoch, discarded);
        all.walk(job, "", new WalkPosition(Optional.empty(), after), listener);
        node.rows().setReinit(Optional.empty());
        return !listener.hasSkipped;
    }

    private final class Listener implements WalkListener {
        private final int epoch;
        private final LongConsumer discarded;
        private long visited;
        private boolean hasSkipped;

        Listener(int epoch, LongConsumer discarded) {
            this.epoch = epoch;
            this.discarded = discarded;
        }

        @Override
        public void news(LoginName account, News news) {
            discarded.accept(0);
        }

        /**
         * A position in the order of names would store a name. Such a walk is short, and begins
         * again.
         */
        @Override
        public void ended(LoginName account, News totals, WalkPosition position) {
            hasSkipped |= totals.count(1) > 0;
            boolean isDue = ++visited % SAVED_EVERY == 0;
            if (isDue && !hasSkipped) {
                node.rows()
                        .setReinit(position.inSlices().map(it -> new SiteRows.Reinit(epoch, it)));
            }
            if (isDue || totals.count(0) > 0) {
                discarded.accept(totals.count(0));
            }
        }
    }

    private void visit(JobOrder order, Optional<Keeper> keeper, Consumer<News> out) {
        requireFollowing();
        RecordKey key = RecordKey.of(order.account());
        Optional<LeftOut> row = node.rows().leftOut(key);
        if (!row.map(LeftOut::waitsForReinit).orElseGet(() -> cannotBeFollowed(key))) {
            return;
        }
        keeper.ifPresent(it -> it.keep(key.id(), () -> out.accept(News.NONE)));
        LeftOut account =
                LeftOut.of(key, order.login(), LeftOut.Cause.DISCARDED, "", Optional.empty());
        if (!new StandbyCommands(node).discard(account, keeper.isPresent())) {
            out.accept(News.counted(0, 1));
            return;
        }
        out.accept(News.counted(1));
        // Waiting bounds the rows that each pass reads, and the accounts that are without a copy.
        for (int i = 0;
                i < WAITS && node.rows().leftOut(key).filter(LeftOut::isUnderWay).isPresent();
                i++) {
            node.pause(node.config().pause());
            requireFollowing();
            out.accept(News.NONE);
        }
    }

    private void requireFollowing() {
        node.here().site().recent().require("it copies nothing anew", SiteRole.STANDBY);
    }

    private boolean cannotBeFollowed(RecordKey key) {
        AccountId account = key.id();
        // Read first: the entries that follow the end are not older than this time.
        Optional<Instant> complete = node.rows().completeness().parts().get(key.part()).time();
        Optional<EntryId> end =
                node.store()
                        .accountLog()
                        .head(account)
                        .flatMap(head -> head.hash().map(it -> new EntryId(head.seq(), it)));
        Primary.Account there;
        try {
            there = Step.elsewhere(() -> node.primary().account(account, end, true));
        } catch (LinkFailure failure) {
            throw new MailException(MailError.CANNOT, String.valueOf(failure.getMessage()));
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            return false; // this copy may be the only sound one
        }
        return there.record().isPresent()
                && (there.relation() != ShippedLog.Relation.CONTINUES
                        || there.entries().stream()
                                .map(it -> EntryCodec.decode(it).entry())
                                .anyMatch(it -> AccountCopy.isMisdated(it, complete, node.now())));
    }
}
