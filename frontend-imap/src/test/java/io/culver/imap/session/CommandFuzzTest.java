package io.culver.imap.session;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.WholeGrammar;
import io.culver.imap.admission.AdmissionConfig;
import io.culver.imap.host.CulverHost;
import io.culver.imap.limits.Timeouts;
import io.culver.imap.protocol.Grammar;
import io.culver.model.login.ThrottleLimits;
import io.culver.testkit.imap.ImapClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Sends every command of the grammar in every state: truncated, doubled and with random arguments.
 * Each line must get one tagged response or close the connection, and the server must keep working.
 *
 * <p>Rules B2, B14.
 */
@Tag("slow")
class CommandFuzzTest {
    private static final long SEED = 20_260_301;
    private static final int EXAMPLES = 2;
    private static final int RANDOM_LINES = 30;

    private static final CulverHost HOST =
            new CulverHost(Optional.empty(), withoutDelays(), Timeouts.STANDARD);
    private static final ExampleCommands KNOWN =
            ExampleCommands.in(Path.of("src/test/transcripts"));

    /** Most mutants of LOGIN are wrong passwords, and each is to reach the check. */
    private static AdmissionConfig withoutDelays() {
        AdmissionConfig standard = AdmissionConfig.STANDARD;
        return new AdmissionConfig(
                standard.trustedNetworks(),
                standard.connectionsPerMinute(),
                standard.connectionsBeforeLogin(),
                standard.connectionsPerUser(),
                standard.connectionsPerUserAndAddress(),
                standard.commandsPerSecond(),
                standard.commandBurst(),
                standard.searchesPerUser(),
                standard.searchWait(),
                new ThrottleLimits(Duration.ZERO, Duration.ZERO, 1_000_000, 1));
    }

    @AfterAll
    static void stop() {
        HOST.close();
    }

    /** The state in which the lines are sent. */
    enum Start {
        NOT_AUTHENTICATED,
        AUTHENTICATED,
        SELECTED,
        COMPRESSED
    }

    private static ImapClient connect() {
        ImapClient client = HOST.connect();
        client.read();
        return client;
    }

    private static void enter(ImapClient client, Start start) {
        if (start != Start.NOT_AUTHENTICATED) {
            HOST.login(client);
        }
        if (start == Start.COMPRESSED) {
            client.compress();
        }
        if (start == Start.SELECTED || start == Start.COMPRESSED) {
            client.append("INBOX", ascii("Subject: x\r\n\r\ny")).orThrow();
            client.command("SELECT INBOX").orThrow();
        }
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    @ParameterizedTest
    @EnumSource
    void answersEveryLineOnce(Start start) {
        HOST.newAccount();
        var random = new SplittableRandom(SEED);
        for (Grammar.Entry<?> command : WholeGrammar.get().commands()) {
            try (var session =
                    new FuzzedSession(CommandFuzzTest::connect, client -> enter(client, start))) {
                mutants(command.signature().name(), random).forEach(session::take);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(command.signature().name() + ", seed " + SEED, e);
            }
        }
        try (ImapClient client = connect()) {
            enter(client, Start.SELECTED);
            assertTrue(client.command("FETCH 1 BODY[]").isOk());
        }
    }

    private static List<String> mutants(String name, SplittableRandom random) {
        List<String> lines = new ArrayList<>();
        List<String> examples = KNOWN.of(name);
        for (int i = 0; i < EXAMPLES; i++) {
            String example = examples.get(random.nextInt(examples.size()));
            for (int end = 0; end <= example.length(); end++) {
                lines.add(example.substring(0, end));
            }
            lines.add(example + example);
            lines.add(example + " " + example);
        }
        for (int i = 0; i < RANDOM_LINES; i++) {
            lines.add(RandomArguments.arguments(name, random));
            lines.add(
                    RandomArguments.flipped(examples.get(random.nextInt(examples.size())), random));
        }
        return lines;
    }
}
