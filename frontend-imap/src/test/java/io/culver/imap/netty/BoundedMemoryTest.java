package io.culver.imap.netty;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.culver.imap.host.CulverHost;
import io.culver.testkit.imap.ImapClient;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufAllocatorMetricProvider;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Memory stays bounded for many clients that do not read responses, or never finish sending. RFC
 * 9051 §6
 */
@Isolated("measures memory")
@Tag("slow")
class BoundedMemoryTest {

    private static final CulverHost HOST = new CulverHost(Optional.empty());
    private static final int MEBIBYTE = 1024 * 1024;

    /**
     * The maximum memory of one connection: 256 KiB in each direction, and 512 KiB for all else.
     */
    private static final int BOUND = MEBIBYTE;

    private static final int MEASUREMENTS = 4;

    private final List<ImapClient> clients = new ArrayList<>();

    @AfterAll
    static void stop() {
        HOST.close();
    }

    @BeforeEach
    void newAccount() {
        HOST.newAccount();
    }

    @AfterEach
    void close() {
        clients.forEach(ImapClient::close);
    }

    private ImapClient loggedIn() {
        ImapClient client = HOST.connect();
        clients.add(client);
        client.read();
        HOST.login(client);
        return client;
    }

    private List<ImapClient> loggedIn(int count) {
        List<ImapClient> many = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            many.add(loggedIn());
        }
        return many;
    }

    /**
     * The memory of server and clients: network buffers and heap. Takes the minimum of a few
     * measurements, which excludes garbage that the server produced since the collection.
     */
    private static long held() {
        return LongStream.generate(BoundedMemoryTest::used).limit(MEASUREMENTS).min().orElseThrow();
    }

    private static long used() {
        System.gc();
        long heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
        var buffers = ((ByteBufAllocatorMetricProvider) ByteBufAllocator.DEFAULT).metric();
        return heap + buffers.usedDirectMemory();
    }

    /** The clients request 300 MiB and read nothing. */
    @Test
    void needsLittleMemoryForClientsThatDoNotRead() {
        ImapClient first = loggedIn();
        first.append("INBOX", letters(5 * MEBIBYTE)).orThrow();
        List<ImapClient> silent = loggedIn(15);
        silent.forEach(client -> client.command("SELECT INBOX").orThrow());
        long before = held();
        for (ImapClient client : silent) {
            for (int i = 0; i < 4; i++) {
                client.sendLine("f" + i + " FETCH 1 BODY.PEEK[]");
            }
        }
        for (int look = 0; look < 10; look++) {
            long held = held() - before;
            assertTrue(held < silent.size() * (long) BOUND, () -> "octets: " + held);
            first.command("STATUS INBOX (MESSAGES)").orThrow();
        }
        assertTrue(HOST.completed("fetch") < silent.size() * 4L, "read by nobody");
        assertEquals(5 * MEBIBYTE, silent.getFirst().read().literal().length);
    }

    /** Random letters, which do not compress well. */
    private static byte[] letters(int size) {
        byte[] octets = new byte[size];
        var random = new SplittableRandom(size);
        for (int i = 0; i < size; i++) {
            octets[i] = (byte) ('a' + random.nextInt(26));
        }
        return octets;
    }

    /** The clients have sent 100 MiB; only what the store has not written yet is in memory. */
    @Test
    void needsLittleMemoryForUnfinishedMessages() {
        byte[] piece = "Subject: x\r\n\r\n".repeat(80_000).getBytes(StandardCharsets.US_ASCII);
        List<ImapClient> senders = loggedIn(50);
        long before = held();
        for (ImapClient sender : senders) {
            sender.sendLine("a APPEND INBOX {50000000}");
            assertTrue(sender.read().isContinuation());
            sender.send(piece);
            sender.send(piece);
        }
        senders.forEach(sender -> sender.send(new byte[] {'x'}));
        long held = held() - before;
        assertTrue(held < senders.size() * (long) BOUND, () -> "octets: " + held);
        senders.forEach(ImapClient::close);
        String status = loggedIn().command("STATUS INBOX (MESSAGES)").orThrow().toString();
        assertTrue(status.contains("MESSAGES 0"), status);
    }

    /** Changes may be combined, but every session must receive the final state. */
    @Test
    void notifiesManyIdlingSessions() {
        ImapClient writer = loggedIn();
        byte[] message = "Subject: x\r\n\r\nx".getBytes(StandardCharsets.US_ASCII);
        writer.append("INBOX", message).orThrow();
        writer.command("SELECT INBOX").orThrow();
        List<ImapClient> idling = loggedIn(300);
        for (ImapClient client : idling) {
            client.command("SELECT INBOX").orThrow();
            client.idle();
        }
        int changes = 200;
        for (int i = 0; i < changes; i++) {
            String change = i % 2 == 0 ? "+" : "-";
            writer.command("STORE 1 " + change + "FLAGS.SILENT (\\Flagged)").orThrow();
        }
        writer.append("INBOX", message).orThrow();
        writer.command("STORE 1 FLAGS.SILENT (\\Seen)").orThrow();
        for (ImapClient client : idling) {
            int received = 0;
            boolean sawMessage = false;
            boolean sawFlag = false;
            while (!sawMessage || !sawFlag) {
                String line = client.read().text();
                sawMessage |= line.equals("* 2 EXISTS");
                sawFlag |= line.startsWith("* 1 FETCH") && line.contains("\\Seen");
                received++;
            }
            assertTrue(received <= changes + 3, "each change is announced at most once");
        }
    }

    /** Lines are copied into buffers that are reused. */
    @Test
    void allocatesLittleForReading() {
        ImapClient client = loggedIn();
        client.command("SELECT INBOX").orThrow();
        String numbers =
                IntStream.range(10_000, 11_000)
                        .mapToObj(String::valueOf)
                        .collect(Collectors.joining(","));
        int times = 500;
        long before = 0;
        for (int i = 0; i < 2 * times; i++) {
            if (i == times) {
                before = allocatedByEventLoops();
            }
            client.command("UID SEARCH UID " + numbers).orThrow();
        }
        long octets = (allocatedByEventLoops() - before) / times;
        assertTrue(octets < numbers.length() / 2, () -> octets + " octets per command");
    }

    private static long allocatedByEventLoops() {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        return Arrays.stream(threads.getThreadInfo(threads.getAllThreadIds()))
                .filter(each -> each.getThreadName().startsWith("multiThreadIoEventLoopGroup"))
                .mapToLong(each -> threads.getThreadAllocatedBytes(each.getThreadId()))
                .sum();
    }
}
