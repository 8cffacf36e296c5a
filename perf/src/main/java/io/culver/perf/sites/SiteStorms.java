package io.culver.perf.sites;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.Secret;
import io.culver.node.feature.bucket.MoveObjects;
import io.culver.node.feature.standby.AddSite;
import io.culver.node.feature.standby.DemoteSite;
import io.culver.node.feature.standby.PromoteSite;
import io.culver.node.feature.standby.RescueSite;
import io.culver.node.feature.standby.ShowSite;
import io.culver.perf.scale.Storms;
import io.culver.perf.server.RunningSite;
import io.culver.perf.server.StoreSetting;
import io.culver.perf.server.TestAccount;
import io.culver.testkit.Eventually;
import io.culver.testkit.bucket.FakeS3;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import io.culver.testkit.net.TcpLink;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Switches between two sites under load, with slow and cut links, and with a kill in each step. A
 * violation is an {@link IllegalStateException}.
 */
public record SiteStorms(Sites sites, Storms storms, RandomGenerator random) {
    private static final Pattern NUMBERED =
            Pattern.compile("(?s)UID (\\d+).*?from perf by mx.example.org with ESMTP id (\\d+)");

    /** From the embedded store to Cassandra and back, with a bucket at each site. */
    public String planned(boolean kills) throws IOException, InterruptedException {
        List<String> outages = new ArrayList<>();
        try (var one = new FakeS3();
                var two = new FakeS3();
                RunningSite first = sites.start(new StoreSetting.Embedded(), keys(one));
                RunningSite second =
                        sites.start(
                                sites.keyspace(sites.cassandra().get().contactPoint()), keys(two));
                var address = new TcpLink(first.imap())) {
            first.addAccounts(storms.users());
            // The checker is not told of the outages, so it cannot judge how soon IDLE reports.
            Storms.Running storm =
                    storms.begin(
                            List.of(address.address()), TestAccount.PASSWORD, Duration.ofHours(1));
            try {
                for (List<RunningSite> pair :
                        List.of(List.of(first, second), List.of(second, first))) {
                    RunningSite primary = pair.getFirst();
                    RunningSite standby = pair.getLast();
                    await(storm);
                    primary.run(new MoveObjects(List.of()));
                    pair(primary, standby, kills);
                    primary.link().setRoundTrip(Duration.ofMillis(400));
                    await(storm);
                    primary.link().setCut(true);
                    await(storm);
                    primary.link().setCut(false);
                    primary.link().setRoundTrip(Duration.ofMillis(100));
                    step(kills, standby, () -> await(storm));
                    primary.awaitComplete();
                    long begun = System.nanoTime();
                    step(kills, primary, () -> primary.run(new DemoteSite(false)));
                    step(kills, standby, () -> standby.run(new PromoteSite(false, false)));
                    address.leadTo(standby.imap());
                    standby.logIn(storms.users().getFirst()).close();
                    outages.add(String.format(Locale.ROOT, "%.1f s", Sites.secondsSince(begun)));
                }
                await(storm);
            } finally {
                storm.stop();
            }
            Storms.Result result = storm.check();
            require(result.violations() == 0, result.details());
            Sites.verify(first);
            Sites.verify(second);
            return "%s commands acknowledged, no violation; outages: %s"
                    .formatted(storm.acknowledged(), String.join(", ", outages));
        }
    }

    private static Map<String, Object> keys(FakeS3 bucket) {
        Map<String, Object> keys = new HashMap<>(bucket.settings("culver.objects"));
        Map.of(
                        "after",
                        "0s",
                        "settle",
                        "0s",
                        "delete-after",
                        "0s",
                        "delete-rows",
                        "true",
                        "single-copy",
                        "true")
                .forEach((key, value) -> keys.put("culver.objects." + key, value));
        return keys;
    }

    private static void await(Storms.Running storm) {
        long wanted = storm.acknowledged() + 400;
        Eventually.eventually(() -> {
            Thread.sleep(Duration.ofMillis(100));
            return storm.acknowledged() >= wanted;
        });
    }

    private void pair(RunningSite primary, RunningSite standby, boolean kills)
            throws IOException, InterruptedException {
        List<Secret> invitations = new CopyOnWriteArrayList<>();
        step(kills, primary, () -> invitations.add(primary.run(new AddSite("other")).invitation()));
        step(kills, standby, () -> standby.follow(primary, invitations.getLast()));
    }

    /** Kills a site within a second of a command's beginning, and then repeats the command. */
    private void step(boolean kills, RunningSite victim, Runnable command)
            throws IOException, InterruptedException {
        if (kills) {
            Thread attempt = Thread.startVirtualThread(new FutureTask<>(command, true));
            attempt.join(Duration.ofMillis(1L << random.nextInt(3, 11)));
            victim.kill();
            attempt.join();
            victim.start();
        }
        command.run();
    }

    /**
     * Both sites take mail while the link is cut. In the end, each acknowledged message is there
     * once, and no UID had two.
     */
    public String forced(boolean clusters) throws IOException, InterruptedException {
        List<String> accounts = Sites.names(0, 12);
        Map<String, Integer> uids = new HashMap<>();
        Duration interval = Duration.ofMillis(clusters ? 200 : 50);
        try (RunningSite first = clusters ? sites.cluster("first") : sites.embedded();
                RunningSite second = clusters ? sites.cluster("second") : sites.embedded()) {
            first.addAccounts(accounts);
            second.follow(first);
            var old = new Mta(first, accounts, interval);
            var next = new Mta(second, accounts, interval);
            try (old;
                    next) {
                old.await(50);
                second.awaitComplete();
                if (clusters) {
                    second.kill(); // the other node must take over its accounts
                    old.await(20);
                    first.awaitComplete();
                    second.start();
                }
                first.link().setCut(true);
                old.await(50);
                step(true, second, () -> second.run(new PromoteSite(true, false)));
                next.await(50);
                old.await(50);
                read(first, accounts, uids);
                read(second, accounts, uids);
                first.link().setCut(false);
                first.link().setRoundTrip(Duration.ofMillis(100));
                Eventually.eventually(() -> first.run(new ShowSite()).role().isFenced());
                for (RunningSite victim : List.of(second, first)) {
                    step(true, victim, () -> rescue(second));
                }
                pair(second, first, true);
                second.awaitComplete();
                second.run(new DemoteSite(false));
                first.run(new PromoteSite(false, false));
                old.await(20);
            }
            List<Integer> found = read(first, accounts, uids);
            Set<Integer> distinct = Set.copyOf(found);
            require(
                    distinct.containsAll(old.acknowledged)
                            && distinct.containsAll(next.acknowledged),
                    "acknowledged mail is lost");
            require(distinct.size() == found.size(), "mail is there twice");
            Sites.verify(first);
            return "%s and %s deliveries acknowledged at the two sites; none lost, none twice"
                    .formatted(old.acknowledged.size(), next.acknowledged.size());
        }
    }

    @CanIgnoreReturnValue
    private static List<Integer> read(
            RunningSite site, List<String> accounts, Map<String, Integer> uids) {
        List<Integer> numbers = new ArrayList<>();
        for (String account : accounts) {
            try (ImapClient session = site.logIn(account)) {
                session.command("EXAMINE INBOX").orThrow();
                for (ResponseLine line :
                        session.command("UID FETCH 1:* (UID BODY.PEEK[HEADER.FIELDS (RECEIVED)])")
                                .orThrow()
                                .untagged()) {
                    Matcher it =
                            NUMBERED.matcher(
                                    new String(line.octets(), StandardCharsets.ISO_8859_1));
                    if (it.find()) {
                        numbers.add(Integer.valueOf(it.group(2)));
                        require(
                                uids.computeIfAbsent(
                                                account + " " + it.group(1), _ -> numbers.getLast())
                                        .equals(numbers.getLast()),
                                "a UID was given twice");
                    }
                }
            }
        }
        return numbers;
    }

    private static void require(boolean holds, String violation) {
        if (!holds) {
            throw new IllegalStateException(violation);
        }
    }

    private static void rescue(RunningSite site) {
        var all = new RescueSite(false, Optional.empty(), Optional.empty(), Optional.empty());
        require(site.run(all).failed() == 0, "accounts are not rescued");
    }
}
