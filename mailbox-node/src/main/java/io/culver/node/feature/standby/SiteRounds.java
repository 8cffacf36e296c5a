package io.culver.node.feature.standby;

import io.culver.accounts.hosting.HostedDomains;
import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.limits.LifeLimits;
import io.culver.mailbox.round.Pass;
import io.culver.mailbox.round.Round;
import io.culver.model.LoginName;
import io.culver.node.feature.standby.follower.Comparison;
import io.culver.node.feature.standby.follower.Fetchers;
import io.culver.node.feature.standby.follower.FormerSites;
import io.culver.node.feature.standby.follower.NodeFetchers;
import io.culver.node.feature.standby.follower.ShippedHolds;
import io.culver.node.feature.standby.follower.StandbyNode;
import io.culver.node.feature.standby.follower.StandbyPass;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.node.feature.standby.link.SiteRole;
import io.culver.node.feature.standby.store.Site;
import io.culver.node.frame.walk.AllAccounts;
import io.culver.node.frame.walk.WalkListener;
import io.culver.node.frame.walk.WalkPosition;
import io.culver.node.frame.walk.job.AccountJob;
import io.culver.node.frame.walk.job.News;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The background work of either site. Without a second site, it only reads the role. */
final class SiteRounds {

    private final StandbyNode node;
    private final SiteMetrics metrics;
    private final AllAccounts all;
    private final AccountJob skip;
    private final Fetchers fetchers;
    private final AtomicBoolean isStarted = new AtomicBoolean();
    private volatile int backlog;

    /** Why the latest pass of this node has failed. A full disk cannot store that. */
    private volatile Optional<String> trouble = Optional.empty();

    SiteRounds(StandbyNode node, AllAccounts all) {
        this.node = node;
        this.all = all;
        fetchers = new NodeFetchers(node, all.jobs());
        metrics = new SiteMetrics(node);
        skip =
                all.jobs()
                        .offer(
                                new AccountJob(
                                        "skip-numbers",
                                        AccountJob.Kind.STORE,
                                        LifeLimits.ACCOUNTS_AT_ONCE / 2,
                                        (order, out) -> {
                                            if (!node.here().numbers().tryToSkip(order.account())) {
                                                out.accept(News.noted("damaged"));
                                            }
                                        }));
    }

    Optional<String> trouble() {
        return trouble;
    }

    Round role() {
        return Round.every(
                        SiteLimits.BETWEEN_READS,
                        "site",
                        _ -> {
                            Site site = node.here().site().current();
                            startIfNeeded(site);
                            metrics.update(site);
                            metrics.setRescuesDue(node.here().formers().due().size());
                        })
                .urgent();
    }

    Round holds() {
        return Round.every(SiteLimits.BETWEEN_COUNTS, "site-holds", this::countHolds)
                .firstAfter(Duration.ofMinutes(10));
    }

    private void countHolds(Pass pass) {
        if (node.here().site().known().installation().isPresent()) {
            var holds = new ShippedHolds(node);
            holds.time()
                    .ifPresent(time ->
                            pass.forEachOwn(DirectorySlice.ALL, it -> holds.count(it, time)));
        }
    }

    /** A standby has no users whose commands could go first. */
    void startIfNeeded(Site site) {
        if (site.installation().isPresent() && !isStarted.getAndSet(true)) {
            Duration pause = node.config().pause();
            List.of(
                            Round.every(pause, "site-pass", this::pass).lengthy().urgent(),
                            Round.every(pause, "site-comparison", this::compare).lengthy().urgent(),
                            Round.every(SiteLimits.RECEIVERS, "site-receivers", this::moveReceivers)
                                    .urgent(),
                            Round.every(SiteLimits.BETWEEN_READS, "site-fence", this::fence)
                                    .urgent(),
                            Round.every(Duration.ofMinutes(1), "site-numbers", this::skipAll)
                                    .lengthy())
                    .forEach(node.core().node().rounds()::start);
        }
    }

    private boolean follows() {
        return node.here().site().known().role() == SiteRole.STANDBY;
    }

    private Set<Integer> parts(Pass pass) {
        return follows()
                ? DirectorySlice.ALL.stream()
                        .limit(SiteLimits.PARTS)
                        .filter(pass.share().slices())
                        .map(DirectorySlice::index)
                        .collect(Collectors.toSet())
                : Set.of();
    }

    private void pass(Pass pass) {
        Set<Integer> parts = parts(pass);
        long begun = System.nanoTime();
        if (parts.isEmpty()) {
            return;
        }
        try {
            new StandbyPass(node, parts, fetchers).run(it -> backlog = it);
            trouble = Optional.empty();
        } catch (RuntimeException failure) {
            if (follows()) {
                trouble = Optional.ofNullable(failure.getMessage());
                throw failure;
            }
        }
        metrics.update(node.here().site().known());
        pass.nextAfter(node.config().pause().minusNanos(System.nanoTime() - begun));
    }

    private void compare(Pass pass) {
        Set<Integer> parts = parts(pass);
        if (!parts.isEmpty()
                && trouble.isEmpty()
                && backlog < SiteLimits.BACKLOG
                && new Comparison(node).step(parts)) {
            pass.nextAfter(Duration.ZERO);
        }
    }

    private void moveReceivers(Pass pass) {
        if (follows() && trouble.isEmpty()) {
            new Comparison(node).moveReceivers(pass.share().slices());
        }
    }

    private void fence(Pass pass) {
        Site site = node.here().site().known();
        boolean hasNews = site.term() > 0 || node.here().suspension().isOn();
        if (site.serves() && pass.leads()) {
            new FormerSites(node).fence();
        } else if (follows() && trouble.isEmpty() && hasNews && pass.leads()) {
            new FormerSites(node).exchange();
        }
    }

    /**
     * Reaches the accounts that nobody uses. A promotion may have come between the rows of one
     * change of a domain, so these are counted again.
     */
    private void skipAll(Pass pass) {
        Site site = node.here().site().known();
        if (!site.skipsNumbers() || !pass.leads()) {
            return;
        }
        var damaged = new AtomicLong();
        all.directory()
                .forEachDeletion(it -> {
                    pass.giveWay();
                    damaged.addAndGet(
                            node.here().numbers().tryToSkip(it.entry().account()) ? 0 : 1);
                });
        all.walk(
                skip,
                "",
                WalkPosition.START,
                new WalkListener() {
                    @Override
                    public void news(LoginName account, News news) {
                        damaged.addAndGet(news.note().isPresent() ? 1 : 0);
                    }

                    @Override
                    public void ended(LoginName account, News totals, WalkPosition position) {
                        pass.giveWay();
                    }
                });
        HostedDomains domains = node.core().domains();
        if (!domains.names("", 1).isEmpty()) {
            domains.recount(Optional.empty(), pass::giveWay);
        }
        if (damaged.get() > 0) {
            pass.nextAfter(Duration.ofDays(1));
            return;
        }
        Site.Promotion done = site.promotion().orElseThrow().allSkipped();
        UnaryOperator<Site> finish =
                it -> it.serves() && it.promotion().equals(site.promotion()) ? it.with(done) : it;
        node.here().site().update(finish);
    }
}
