package io.culver.perf.scale;

import io.culver.perf.day.Inboxes;
import io.culver.perf.day.Login;
import io.culver.perf.report.Samples;
import io.culver.perf.scale.Device.Task;
import io.culver.perf.server.CulverCluster;
import io.culver.runtime.Parallel;
import io.culver.testkit.imap.ImapClient;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.ToDoubleFunction;

/**
 * One user has ten devices: eight that repeat a task, and two that download slowly. A neighbour who
 * only sends NOOP needs nothing that they need, so they must be as fast beside her as alone.
 */
final class DevicesCase {
    private static final String USER = "devices@example.org";
    private static final String NEIGHBOUR = "neighbour@example.org";
    private static final int MESSAGES = 3_000;
    private static final int SLOW_DEVICES = 2;
    private static final List<Task> TASKS =
            List.of(
                    Task.LIST,
                    Task.FLAGS,
                    Task.SYNC,
                    Task.SEARCH,
                    Task.SORT,
                    Task.IDLE,
                    Task.IDLE,
                    Task.IDLE);

    private static final double MOST = 1.1;

    /** Short spells with and without the neighbour take turns, as the machine's speed drifts. */
    private static final Duration SPELL = Duration.ofSeconds(3);

    /** The beginning of a spell is not measured, so that the servers forget the one before. */
    private static final Duration TRANSITION = Duration.ofMillis(1_100);

    private static final Duration BETWEEN_NOOPS = Duration.ofMillis(500);

    private final Trial trial;
    private final String setting;
    private final InetSocketAddress frontEnd;
    private final List<Device> devices = new ArrayList<>();

    /**
     * What was measured in one spell.
     *
     * @param millis the median time of each device's commands
     * @param nanosForOctet of the slow downloads
     */
    private record Spell(List<Double> millis, double nanosForOctet) {}

    private record Pair(Spell alone, Spell beside) {}

    private DevicesCase(Trial trial, int cores, InetSocketAddress frontEnd) {
        this.trial = trial;
        this.setting = cores == 1 ? "1 core" : cores + " cores";
        this.frontEnd = frontEnd;
    }

    static void run(Trial trial) throws Exception {
        for (int cores : List.of(1, 2)) {
            CulverCluster cluster = trial.cluster(new CulverCluster.Size(1, 1, 1, 0));
            // Without the optimizing compiler, the servers' speed is steady after seconds.
            cluster.nodes()
                    .forEach(it ->
                            it.setJavaOptions(
                                    Trial.THRIFTY + " -XX:ActiveProcessorCount=" + cores));
            cluster.set("warm-up", false);
            cluster.start();
            fill(trial, cluster);
            new DevicesCase(trial, cores, cluster.imap().getFirst()).run();
            trial.end(cluster);
        }
    }

    private static void fill(Trial trial, CulverCluster cluster) throws Exception {
        Accounts.add(cluster, List.of(USER, NEIGHBOUR));
        Inboxes.fill(
                TrialLoad.servers(cluster),
                List.of(new Login(USER, Accounts.PASSWORD)),
                MESSAGES,
                _ -> {});
        try (ImapClient client = Accounts.selecting(USER, cluster.imap().getFirst())) {
            client.command("CREATE Photos").orThrow();
            client.append("Photos", SlowCrowd.photo()).orThrow();
            trial.await(
                    "the mail is indexed",
                    () -> client.command("SEARCH FUZZY TEXT harbour").isOk());
        }
    }

    private void run() throws Exception {
        List<Pair> pairs = new ArrayList<>();
        try (var phones = new SlowCrowd();
                ImapClient neighbour = Accounts.selecting(NEIGHBOUR, frontEnd)) {
            TASKS.forEach(it -> devices.add(new Device(it, USER, frontEnd)));
            for (int i = 0; i < SLOW_DEVICES; i++) {
                phones.add(USER, frontEnd, "Photos");
            }
            phones.download();
            Runnable noop = () -> neighbour.command("NOOP").orThrow();
            trial.step(setting + ": warming up");
            for (int i = 0; i < trial.size(4, 1); i++) {
                var _ = spell(noop, phones);
            }
            for (int left = trial.size(30, 4); left > 0; left--) {
                trial.step("%s: %s pairs of spells to go".formatted(setting, left));
                pairs.add(new Pair(spell(() -> {}, phones), spell(noop, phones)));
            }
            trial.findings().none(setting + ": slow downloads that were cut off", phones.cutOff());
        } finally {
            devices.forEach(Device::close);
        }
        judge(pairs);
    }

    private Spell spell(Runnable neighbour, SlowCrowd phones) throws InterruptedException {
        long begin = System.nanoTime();
        long from = begin + TRANSITION.toNanos();
        long end = from + SPELL.toNanos();
        long octets = phones.octets();
        // Platform threads, so that a device that parses a long response holds up no other.
        try (var threads = Executors.newCachedThreadPool()) {
            List<Future<List<Double>>> running =
                    devices.stream().map(it -> threads.submit(() -> times(it, from, end))).toList();
            while (System.nanoTime() < end) {
                neighbour.run();
                Thread.sleep(BETWEEN_NOOPS);
            }
            List<Double> medians =
                    running.stream().map(it -> Samples.of(Parallel.await(it)).median()).toList();
            double nanos = (double) (System.nanoTime() - begin);
            return new Spell(medians, nanos / (double) (phones.octets() - octets));
        }
    }

    /** The milliseconds of the commands that began from the given moment on. */
    private static List<Double> times(Device device, long from, long end)
            throws InterruptedException {
        List<Double> millis = new ArrayList<>();
        while (System.nanoTime() < end || millis.isEmpty()) {
            long nanos = device.work().toNanos();
            if (System.nanoTime() - nanos >= from) {
                millis.add((double) nanos / 1e6);
            }
        }
        return millis;
    }

    private void judge(List<Pair> pairs) {
        Findings findings = trial.findings();
        for (int i = 0; i < devices.size(); i++) {
            int device = i;
            String name = "%s: device %s %s".formatted(setting, i + 1, devices.get(i).task().text);
            findings.note(name + ": alone, ms", median(pairs, it -> it.alone.millis.get(device)));
            findings.timeAtMost(
                    name + ": beside ÷ alone", ratio(pairs, it -> it.millis.get(device)), MOST);
        }
        findings.timeAtMost(
                setting + ": the slow downloads: beside ÷ alone",
                ratio(pairs, Spell::nanosForOctet),
                MOST);
    }

    /** Each spell is compared with the one before it, which had the same speed of the machine. */
    private static double ratio(List<Pair> pairs, ToDoubleFunction<Spell> time) {
        return median(pairs, it -> time.applyAsDouble(it.beside) / time.applyAsDouble(it.alone));
    }

    private static double median(List<Pair> pairs, ToDoubleFunction<Pair> figure) {
        return Samples.of(pairs.stream().mapToDouble(figure).toArray()).median();
    }
}
