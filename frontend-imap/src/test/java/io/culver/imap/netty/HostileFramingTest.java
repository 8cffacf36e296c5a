package io.culver.imap.netty;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.host.SecureHost;
import io.culver.testkit.imap.ImapClient;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufAllocatorMetricProvider;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Invalid and oversized input before login, with and without TLS. RFC 9051 §2.2, rules B5, B14 */
@Isolated("measures memory")
class HostileFramingTest {

    private static final String OPEN = "a NOOP " + "(".repeat(4_000);

    @RegisterExtension static final SecureHost SERVER = new SecureHost();

    private static ImapClient connect(boolean isTls) {
        return isTls ? SERVER.connectTls() : SERVER.connect();
    }

    private static Stream<Arguments> withAndWithoutTls(Stream<List<String>> cases) {
        return cases.flatMap(each ->
                Stream.of(
                        Arguments.of(false, each.get(0), each.get(1)),
                        Arguments.of(true, each.get(0), each.get(1))));
    }

    /** The input and the start of the response; the connection continues. */
    static Stream<Arguments> survivable() {
        return withAndWithoutTls(
                Stream.of(
                        List.of("a LOGIN {4294967295}\r\n", "a NO [TOOBIG]"),
                        List.of("a LOGIN {18446744073709551616}\r\n", "a BAD"),
                        List.of("a LOGIN {" + "9".repeat(40) + "}\r\n", "a BAD"),
                        List.of("a LOGIN {-1}\r\n", "a BAD"),
                        List.of("a LOGIN {+5}\r\n", "a BAD"),
                        List.of("a LOGIN {5-}\r\n", "a BAD"),
                        List.of("a LOGIN {0x10}\r\n", "a BAD"),
                        List.of("a LOGIN { 5}\r\n", "a BAD"),
                        List.of("a LOGIN {}\r\n", "a BAD"),
                        List.of(
                                "a ID ("
                                        + ("{40+}\r\n" + "x".repeat(40) + " ").repeat(200)
                                        + ")\r\n",
                                "a NO [LIMIT]"),
                        List.of("a NOOP " + "(".repeat(4_000) + "\r\n", "a BAD"),
                        List.of(
                                "a NOOP " + "(".repeat(2_000) + ")".repeat(2_000) + "\r\n",
                                "a BAD"),
                        List.of("a ID " + "(".repeat(4_000) + "\r\n", "a BAD"),
                        List.of("a ID {\r\n", "a BAD"),
                        List.of("a ID ((\r\n", "a BAD"),
                        List.of("a ID ((((\"x\" {10+}\r\n0123456789))\r\n", "a BAD"),
                        List.of("a ID (\"x (\r\n", "a BAD"),
                        List.of("a NOOP \0\r\n", "a BAD"),
                        List.of("a NO\0OP\r\n", "a BAD"),
                        List.of("a NOOP \u00FF\r\n", "a BAD"),
                        List.of("a N\u00D6\u00D6P\r\n", "a BAD"),
                        List.of("a NOOP\rb NOOP\r\n", "a BAD"),
                        List.of("a NOOP\r\r\n", "a BAD"),
                        List.of("a X\n", "a BAD"),
                        List.of("+a NOOP\r\n", "* BAD"),
                        List.of(" NOOP\r\n", "* BAD"),
                        List.of("a%b NOOP\r\n", "* BAD"),
                        List.of("* NOOP\r\n", "* BAD"),
                        List.of("a\rb NOOP\r\n", "* BAD"),
                        List.of("a\0b NOOP\r\n", "* BAD"),
                        List.of("\u00E4 NOOP\r\n", "* BAD"),
                        List.of("a ID (" + "\"k\" \"v\" ".repeat(40).strip() + ")\r\n", "a BAD"),
                        List.of("a ID (\"k\" \"" + "v".repeat(1_025) + "\")\r\n", "a BAD"),
                        List.of("a ID (\"k\")\r\n", "a BAD"),
                        List.of("a ID (\"k\" (\"k\" \"v\"))\r\n", "a BAD")));
    }

    @ParameterizedTest
    @MethodSource("survivable")
    @Tag("slow")
    void refusesAndContinues(boolean isTls, String sent, String answer) {
        try (ImapClient client = connect(isTls)) {
            client.send(sent.getBytes(ISO_8859_1));
            String line = client.read().text();
            assertTrue(line.startsWith(answer), line);
            client.sendLine("z NOOP");
            assertEquals("z OK", client.read().text().substring(0, 4));
        }
    }

    /** Like {@link #survivable}, but the server closes the connection. */
    static Stream<Arguments> fatal() {
        return withAndWithoutTls(
                Stream.of(
                        List.of("a LOGIN {104857600+}\r\nxxxxxxxx", "* BYE [TOOBIG]"),
                        List.of("x".repeat(8_193), "* BYE [LIMIT]"),
                        List.of("a LOGIN \"" + "x".repeat(10_000), "* BYE [LIMIT]"),
                        List.of("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n", "* BYE This is"),
                        List.of("POST /secret HTTP/1.1\r\n", "* BYE This is"),
                        List.of("EHLO x\r\n", "* BYE This is"),
                        List.of("\u0016\u0003\u0001\u0002\0", "* BYE This port"),
                        List.of("t".repeat(10_000) + " NOOP\r\n", "* BYE [LIMIT]"),
                        List.of("a ID (\"k\" \"" + "v".repeat(33_000), "* BYE [LIMIT]"),
                        List.of("PROXY TCP4 192.0.2.1 192.0.2.2 1 143\r\n", "* BYE This"),
                        List.of("PROXY UNKNOWN\r\nPROXY UNKNOWN\r\n", "* BYE This")));
    }

    @ParameterizedTest
    @MethodSource("fatal")
    void refusesAndClosesTheConnection(boolean isTls, String sent, String answer) {
        try (ImapClient client = connect(isTls)) {
            client.send(sent.getBytes(ISO_8859_1));
            String line = client.read().text();
            assertTrue(line.startsWith(answer), line);
            assertFalse(line.contains("secret") || line.contains("Host"), line);
            assertTrue(client.readsEnd());
        }
    }

    /** The longest allowed line, and one octet more. */
    @Test
    void limitsTheLengthOfLines() {
        try (ImapClient client = connect(false)) {
            client.sendLine("a NOOP" + " ".repeat(8_191 - 6)); // 8,192 octets with the CR
            assertTrue(client.read().startsWith("a OK"));
            client.sendLine("a NOOP" + " ".repeat(8_192 - 6));
            assertTrue(client.read().startsWith("* BYE [LIMIT]"));
        }
    }

    @Test
    void acceptsEmptyLiterals() {
        try (ImapClient client = connect(true)) {
            client.sendLine("a LOGIN {0}");
            assertTrue(client.read().isContinuation());
            client.sendLine(" {0}");
            assertTrue(client.read().isContinuation());
            client.sendLine("");
            assertTrue(client.read().startsWith("a NO [AUTHENTICATIONFAILED]"));
        }
    }

    /** The largest allowed literals, and larger ones. */
    @Test
    void limitsLiteralsBeforeLogin() {
        try (ImapClient client = connect(true)) {
            String two = ("{4096+}\r\n" + "x".repeat(4_096) + " ").repeat(2).strip();
            client.sendLine("a LOGIN " + two);
            assertTrue(client.read().startsWith("a NO [AUTHENTICATIONFAILED]"));
            client.sendLine("b LOGIN {4097}");
            assertTrue(client.read().startsWith("b NO [TOOBIG]"));
            client.sendLine("c LOGIN " + two + " {1+}\r\nx");
            assertTrue(client.read().startsWith("c NO [LIMIT]"));
            client.sendLine("d LOGIN" + " {1+}\r\nx".repeat(5));
            assertTrue(client.read().startsWith("d NO [LIMIT]"));
        }
    }

    /** ID may be longer: 30 fields with values of 1,024 octets. RFC 2971 §3.3, rule A15 */
    @ParameterizedTest
    @ValueSource(strings = {"\"%s\"", "{1024+}\r\n%s"})
    void acceptsTheLongestId(String form) {
        String value = form.formatted("v".repeat(1_024));
        String fields =
                IntStream.range(0, 30)
                        .mapToObj(i ->
                                String.format(
                                        Locale.ROOT,
                                        "\"x-field-of-thirty-octets-%04d\" %s",
                                        i,
                                        value))
                        .collect(Collectors.joining(" "));
        try (ImapClient client = connect(true)) {
            client.sendLine("a ID (" + fields + ")");
            assertTrue(client.read().startsWith("* ID"));
            assertTrue(client.read().startsWith("a OK"));
            client.sendLine("b ID (" + fields + " \"one\" \"more\")");
            assertTrue(client.read().startsWith("b BAD"));
        }
    }

    /** Empty lines are ignored, but count as bad commands. Rule B4. */
    @Test
    void ignoresAFewEmptyLines() {
        try (ImapClient client = connect(false)) {
            client.send("\r\n\na NOOP\r\n\r\nb NOOP\r\n".getBytes(ISO_8859_1));
            assertTrue(client.read().startsWith("a OK"));
            assertTrue(client.read().startsWith("b OK"));
            client.send("\r\n\r\n\r\n".getBytes(ISO_8859_1));
            assertTrue(client.read().startsWith("* BYE"));
            assertTrue(client.readsEnd());
        }
    }

    /** A line of one megabyte without an end. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void closesTheConnectionForAnEndlessLine(boolean isTls) {
        int before = SERVER.host().hits("line");
        try (ImapClient client = connect(isTls)) {
            assertTrue(sendsInVain(client, new byte[1_000_000]) || client.readsEnd());
        }
        assertEquals(before + 1, SERVER.host().hits("line"));
    }

    /** Returns whether the connection was closed while sending, or with the response. */
    private static boolean sendsInVain(ImapClient client, byte[] octets) {
        try {
            client.send(octets);
            return client.read().startsWith("* BYE [LIMIT]");
        } catch (UncheckedIOException cut) {
            return true;
        }
    }

    /** The response comes before the end of the line. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void refusesOpenParenthesesBeforeTheLineEnds(boolean isTls) {
        int before = SERVER.host().hits("depth");
        try (ImapClient client = connect(isTls)) {
            client.send(OPEN.getBytes(ISO_8859_1));
            assertEquals("a BAD Too many open parentheses", client.read().text());
            client.sendLine("{10+}\r\n0123456789))");
            client.command("NOOP").orThrow();
        }
        assertEquals(before + 1, SERVER.host().hits("depth"));
    }

    /** Refused lines take little memory, and other clients can log in. */
    @Test
    @Tag("slow")
    void needsLittleMemoryForManyOpenLines() {
        List<ImapClient> clients = new ArrayList<>();
        try {
            for (int i = 0; i < 1_000; i++) {
                clients.add(connect(false));
            }
            long before = held();
            for (ImapClient client : clients) {
                client.send(OPEN.getBytes(ISO_8859_1));
                assertTrue(client.read().startsWith("a BAD"));
            }
            SERVER.servesOthers();
            long held = held() - before;
            assertTrue(held < 1_000 * OPEN.length() / 2, () -> "octets: " + held);
        } finally {
            clients.forEach(ImapClient::close);
        }
    }

    /**
     * The memory of server and clients: network buffers and heap. The heap counts as the collection
     * left it: its current usage grows by a whole region of megabytes at a time.
     */
    private static long held() {
        System.gc();
        long heap =
                ManagementFactory.getMemoryPoolMXBeans().stream()
                        .filter(pool -> pool.getType() == MemoryType.HEAP)
                        .mapToLong(pool -> pool.getCollectionUsage().getUsed())
                        .sum();
        var buffers = ((ByteBufAllocatorMetricProvider) ByteBufAllocator.DEFAULT).metric();
        return heap + buffers.usedDirectMemory();
    }

    @Test
    void closesTheConnectionAfterThreeUnknownCommands() {
        int before = SERVER.host().hits("bad-commands");
        try (ImapClient client = connect(false)) {
            client.send("a X\r\nb X\r\nc X\r\nd X\r\n".getBytes(ISO_8859_1));
            for (String tag : List.of("a", "b", "c")) {
                assertTrue(client.read().startsWith(tag + " BAD"));
            }
            assertTrue(client.read().startsWith("* BYE"));
            assertTrue(client.readsEnd());
        }
        assertEquals(before + 1, SERVER.host().hits("bad-commands"));
    }

    /** Version 2 of the PROXY protocol begins with two empty lines. */
    @Test
    void refusesProxyHeaders() {
        try (ImapClient client = connect(false)) {
            client.send("\r\n\r\n\0\r\nQUIT\n!".getBytes(ISO_8859_1));
            String line = client.read().text();
            while (line.startsWith("* BAD")) {
                line = client.read().text();
            }
            assertTrue(line.startsWith("* BYE"), line);
            assertTrue(client.readsEnd());
        }
    }
}
