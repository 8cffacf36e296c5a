package io.culver.perf.sites;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.perf.measure.BenchmarkMail;
import io.culver.perf.measure.DeliveryRate;
import io.culver.perf.measure.MailMixture;
import io.culver.perf.server.RunningSite;
import io.culver.testkit.Eventually;
import io.culver.testkit.net.LmtpClient;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Delivers numbered messages to some accounts in turn until it is closed, and remembers which were
 * acknowledged.
 */
final class Mta implements AutoCloseable {
    private static final int CONNECTIONS = 8;
    private static final List<byte[]> MAIL = new BenchmarkMail(MailMixture.chosen()).messages(500);
    private static final AtomicInteger NUMBERS = new AtomicInteger();

    final Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newFixedThreadPool(CONNECTIONS);
    private final AtomicLong due = new AtomicLong(System.nanoTime());

    /**
     * @param interval between two messages; zero for as many as the site takes
     */
    Mta(RunningSite site, List<String> accounts, Duration interval) {
        for (int i = 0; i < CONNECTIONS; i++) {
            threads.execute(() -> {
                while (!threads.isShutdown()) {
                    deliver(site, accounts, interval);
                }
            });
        }
    }

    private void deliver(RunningSite site, List<String> accounts, Duration interval) {
        try (var client = new LmtpClient(site.lmtp())) {
            client.send("LHLO mx.example.org\r\n");
            for (String line = client.reply(); !line.startsWith("250 "); line = client.reply()) {
                if (line.equals(LmtpClient.CLOSED)) {
                    throw new EOFException();
                }
            }
            while (!threads.isShutdown()) {
                LockSupport.parkNanos(due.addAndGet(interval.toNanos()) - System.nanoTime());
                int number = NUMBERS.incrementAndGet();
                if (client.deliver(
                                accounts.get(number % accounts.size()),
                                DeliveryRate.received(MAIL.get(number % MAIL.size()), number))
                        .startsWith("250")) {
                    acknowledged.add(number);
                }
            }
        } catch (IOException | AssertionError _) { // the site is away, or does not serve
            LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
            due.set(System.nanoTime());
        }
    }

    /** The deliveries a second during the next time. */
    double rate(Duration time) throws InterruptedException {
        int before = acknowledged.size();
        long begun = System.nanoTime();
        Thread.sleep(time);
        return (acknowledged.size() - before) / Sites.secondsSince(begun);
    }

    /** Delivers about this many messages, to the accounts in turn. Returns their number. */
    @CanIgnoreReturnValue
    static int deliverSome(RunningSite site, List<String> accounts, int count) {
        var mta = new Mta(site, accounts, Duration.ZERO);
        try (mta) {
            while (mta.acknowledged.size() < count) {
                mta.await(1);
            }
        }
        return mta.acknowledged.size();
    }

    void await(int more) {
        int wanted = acknowledged.size() + more;
        Eventually.eventually(() -> acknowledged.size() >= wanted);
    }

    @Override
    public void close() {
        threads.close();
    }
}
