package io.culver.perf.sites;

import io.culver.node.feature.standby.PauseSite;
import io.culver.node.feature.standby.PromoteSite;
import io.culver.node.feature.standby.ResumeSite;
import io.culver.node.feature.standby.ShowSite;
import io.culver.node.feature.standby.SiteStatus;
import io.culver.perf.measure.BenchmarkMail;
import io.culver.perf.measure.MailMixture;
import io.culver.perf.server.CqlCosts;
import io.culver.perf.server.CqlProxy;
import io.culver.perf.server.SiteProcess;
import io.culver.perf.server.StoreSetting;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** What a standby costs, and how fast it is. Each case returns a line of figures. */
record SiteCosts(Sites sites) {
    private static final Duration WARM_UP = Duration.ofSeconds(40);
    private static final Duration ROUND = Duration.ofSeconds(10);
    private static final int ROUNDS = 3;

    /** On two cores, a standby takes minutes to copy this many accounts from Cassandra. */
    private static final int ADDED_AT_ONCE = 5_000;

    /** The age of the time of completeness, ten times a second. */
    String lag() throws IOException, InterruptedException {
        List<String> accounts = Sites.names(0, 1_000);
        List<Long> lags = new ArrayList<>();
        try (SiteProcess primary = sites.embedded();
                SiteProcess standby = sites.embedded()) {
            primary.addAccounts(accounts);
            standby.follow(primary);
            standby.awaitComplete();
            primary.link().setRoundTrip(Duration.ofMillis(100));
            try (var mta = new Mta(primary, accounts, Duration.ofMillis(10))) {
                var _ = mta.rate(WARM_UP);
                int before = mta.acknowledged.size();
                long begun = System.nanoTime();
                while (lags.size() < 600) {
                    SiteStatus it = standby.run(new ShowSite());
                    lags.add(
                            it.leftOut() > 0
                                    ? Long.MAX_VALUE
                                    : Duration.between(it.complete().orElseThrow(), Instant.now())
                                            .toMillis());
                    Thread.sleep(Duration.ofMillis(100));
                }
                Collections.sort(lags);
                return String.format(
                        Locale.ROOT,
                        "%.0f deliveries a second, round trips of 100 ms: median %d ms, 99th percentile %d ms",
                        (mta.acknowledged.size() - before) / Sites.secondsSince(begun),
                        lags.get(lags.size() / 2),
                        lags.get(lags.size() * 99 / 100));
            }
        }
    }

    /** The statements of a primary on Cassandra, without a standby and with one. */
    String statements(int most) throws IOException, InterruptedException {
        List<String> found = new ArrayList<>();
        try (CqlProxy proxy = CqlProxy.before(sites.cassandra().get().contactPoint());
                SiteProcess primary =
                        sites.start(sites.keyspace(proxy.address()), Sites.NO_SWEEPING);
                SiteProcess standby =
                        sites.start(
                                new StoreSetting.Embedded(), Map.of("culver.site.pause", "5s"))) {
            primary.addAccounts(Sites.names(0, 1_000));
            var _ = ofDeliveries(primary, proxy);
            found.add("a delivery alone: " + ofDeliveries(primary, proxy));
            standby.follow(primary);
            standby.awaitComplete();
            found.add("an idle pass with 1000 accounts: " + ofPasses(primary, proxy));
            standby.run(new PauseSite());
            found.add("a delivery with a standby that is away: " + ofDeliveries(primary, proxy));
            standby.run(new ResumeSite());
            for (int from = 1_000; from < most; from += ADDED_AT_ONCE) {
                primary.addAccounts(Sites.names(from, Math.min(most, from + ADDED_AT_ONCE)));
                primary.awaitComplete();
            }
            found.add("an idle pass with " + most + " accounts: " + ofPasses(primary, proxy));
        }
        return String.join("; ", found);
    }

    private static String ofDeliveries(SiteProcess primary, CqlProxy proxy) {
        proxy.takeCosts();
        var mta = new Mta(primary, Sites.names(0, 100), Duration.ZERO);
        try (mta) {
            mta.await(500);
        }
        return each(proxy.takeCosts(), mta.acknowledged.size());
    }

    /** The cheapest of three periods of two passes, as a comparison can come between. */
    private static String ofPasses(SiteProcess primary, CqlProxy proxy)
            throws InterruptedException {
        primary.awaitComplete();
        primary.awaitComplete();
        Thread.sleep(Duration.ofSeconds(1));
        proxy.takeCosts();
        List<CqlCosts> all = new ArrayList<>();
        while (all.size() < ROUNDS) {
            Thread.sleep(ROUND);
            all.add(proxy.takeCosts());
        }
        return each(Collections.min(all, Comparator.comparingLong(CqlCosts::reads)), 2);
    }

    private static String each(CqlCosts costs, double count) {
        return String.format(
                Locale.ROOT,
                "%.1f reads and %.1f conditional writes",
                costs.reads() / count,
                costs.conditionalWrites() / count);
    }

    /** The processor time of idle sites, and a forced promotion. */
    String accounts(int most) throws IOException, InterruptedException {
        List<String> found = new ArrayList<>();
        Map<String, Object> keys = Sites.NO_SWEEPING;
        try (SiteProcess primary = sites.start(new StoreSetting.Embedded(), keys);
                SiteProcess standby = sites.start(new StoreSetting.Embedded(), keys)) {
            standby.follow(primary);
            int have = 0;
            for (int count : List.of(1_000, most)) {
                primary.addAccounts(Sites.names(have, count));
                have = count;
                primary.awaitComplete();
                Thread.sleep(ROUND.multipliedBy(2));
                Duration before = primary.processorTime().plus(standby.processorTime());
                Thread.sleep(ROUND);
                found.add(
                        "idle with %s accounts: %s ms a second at both sites together"
                                .formatted(
                                        count,
                                        primary.processorTime()
                                                        .plus(standby.processorTime())
                                                        .minus(before)
                                                        .toMillis()
                                                / ROUND.toSeconds()));
            }
            primary.kill();
            long begun = System.nanoTime();
            standby.run(new PromoteSite(true, false));
            try (ImapClient session = standby.logIn(Sites.names(most - 1, most).getFirst())) {
                session.command("SELECT INBOX").orThrow();
            }
            found.add(
                    String.format(
                            Locale.ROOT,
                            "forced promotion until the first SELECT: %.1f s",
                            Sites.secondsSince(begun)));
        }
        return String.join("; ", found);
    }

    /** The time includes the two starts after the kills. */
    String copy(int messages) throws IOException, InterruptedException {
        List<String> accounts = Sites.names(0, 4);
        Path mbox = sites.directory().resolve("mail.mbox");
        new BenchmarkMail(MailMixture.OLD).writeMbox(mbox, messages / accounts.size());
        try (SiteProcess primary = sites.embedded();
                SiteProcess standby = sites.embedded()) {
            primary.addAccounts(accounts);
            for (String it : accounts) {
                primary.importMbox(it, mbox);
            }
            long begun = System.nanoTime();
            standby.follow(primary);
            for (int kill = 0; kill < 2; kill++) {
                Thread.sleep(Duration.ofMillis(messages / 20));
                standby.kill();
                standby.start();
            }
            standby.awaitComplete();
            double seconds = Sites.secondsSince(begun);
            Sites.verify(standby);
            return String.format(
                    Locale.ROOT,
                    "%d messages, killed twice: %.0f a second; all contents verified",
                    messages,
                    messages / seconds);
        }
    }
}
