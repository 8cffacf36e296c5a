package io.culver.standalone.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.file.PrivateFiles;
import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.standalone.server.LoggedLines;
import io.culver.storage.UnusableStoreException;
import io.culver.testkit.disk.FileDamage;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.Response;
import io.culver.testkit.imap.ResponseLine;
import io.culver.testkit.proof.Proof;
import io.culver.testkit.proof.ProofSize;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One bit flips in a file of a server that was killed. Then all mail is served and found, or a
 * message names the file; no wrong mail is served, and no UID is given twice.
 */
@Tag("slow")
class DamagedFilesTest {
    private static final String USER = "ada";
    private static final String LOG = ".*\\.log";
    private static final int MESSAGES = 24;

    /** The data directory of the killed server. */
    @TempDir private static Path killed;

    /** UIDVALIDITY and UID of each acknowledged message. */
    private static final Set<String> GIVEN = new HashSet<>();

    @TempDir private Path folder;

    /** What became of a damaged file. */
    private enum Outcome {
        NOTHING_MISSING,
        START_REFUSED,
        MAIL_MISSING
    }

    /** Half of the mail is in tables, blob files and the search index, half in the log. */
    @BeforeAll
    static void serveAndKill(@TempDir Path data) throws IOException {
        try (CulverServer server = Commands.serve(data)) {
            try (AdministrationClient administration = AdministrationClient.open(data)) {
                Commands.addAccount(administration, USER);
            }
            try (ImapClient client = Commands.logIn(server, USER)) {
                IntStream.rangeClosed(1, MESSAGES / 2).forEach(it -> GIVEN.add(append(client, it)));
            }
            Commands.run(0, "search", "rebuild", "--data=" + data, USER);
        }
        FileDamage.copy(data.resolve("search"), killed.resolve("search"));
        try (CulverServer server = Commands.serve(data);
                ImapClient client = Commands.logIn(server, USER)) {
            IntStream.rangeClosed(MESSAGES / 2 + 1, MESSAGES)
                    .forEach(it -> GIVEN.add(append(client, it)));
            for (String name : List.of("store", "administration.token", "administration.port")) {
                FileDamage.copy(data.resolve(name), killed.resolve(name));
            }
        }
    }

    @Test
    void aDamagedLogStopsTheStartUntilTheOperatorAcceptsTheLoss() throws IOException {
        Path data = FileDamage.copy(killed, folder.resolve("data"));
        Path log = FileDamage.last(data, LOG);
        Commands.run(0, "recover", "--data=" + data, "--accept-loss"); // nothing to accept yet
        FileDamage.flipIn(log, "text-19");

        assertThrows(UnusableStoreException.class, () -> Commands.serve(data));
        assertTrue(Commands.run(1, "recover", "--data=" + data).getFirst().contains(log + " is"));
        assertThrows(UnusableStoreException.class, () -> Commands.serve(data));
        Commands.run(0, "recover", "--data=" + data, "--accept-loss");

        assertStartsWith(18, data);
    }

    @Test
    void theUidOfADamagedLastRecordIsNotGivenAgain() throws IOException {
        Path data = FileDamage.copy(killed, folder.resolve("data"));
        Path log = FileDamage.last(data, LOG);
        FileDamage.flipIn(log, "text-" + MESSAGES);
        assertStartsWith(MESSAGES - 1, data);
    }

    private static void assertStartsWith(int messages, Path data) throws IOException {
        String next;
        try (CulverServer server = Commands.serve(data);
                ImapClient client = Commands.logIn(server, USER)) {
            client.command("SELECT INBOX").orThrow();
            assertEquals(IntStream.rangeClosed(1, messages).boxed().toList(), served(client));
            next = append(client, MESSAGES + 1);
            assertFalse(GIVEN.contains(next), next);
            Commands.run(0, "account", "verify", "--data=" + data, "--all", "--content");
        }
        try (CulverServer server = Commands.serve(data);
                ImapClient client = Commands.logIn(server, USER)) {
            assertEquals(validity(next), validity(append(client, MESSAGES + 2)));
            assertNotEquals(validity(GIVEN.iterator().next()), validity(next));
        }
    }

    private static String validity(String given) {
        return given.substring(0, given.indexOf(' '));
    }

    /** RocksDB blames its manifest if the properties of a table are out of order. */
    @Test
    void aTableWithDamagedPropertiesIsNamed() throws IOException {
        Path data = FileDamage.copy(killed, folder.resolve("data"));
        Path table = FileDamage.last(data, ".*\\.sst");
        String content = Files.readString(table, StandardCharsets.ISO_8859_1);
        FileDamage.flip(table, content.lastIndexOf("merge.operands"), 6);

        assertEquals(Outcome.START_REFUSED, outcome(data, table));
    }

    @Test
    void damageInEachKindOfFileIsHarmlessOrNamed() throws IOException {
        damage(kinds().size(), 1);
    }

    @Test
    @Proof
    void manyDamagedFilesAreHarmlessOrNamed() throws IOException {
        damage(
                Integer.getInteger("damage.files", ProofSize.of(30, 200)),
                Long.getLong("damage.seed", 2));
    }

    /** The files by their names without numbers. */
    private static Map<String, List<Path>> kinds() throws IOException {
        return FileDamage.filesIn(killed).stream()
                .map(killed::relativize)
                .collect(
                        Collectors.groupingBy(
                                it ->
                                        String.valueOf(it.getFileName())
                                                .replaceAll("^_[^.]*|[0-9]+", ""),
                                TreeMap::new,
                                Collectors.toList()));
    }

    private void damage(int times, long seed) throws IOException {
        var random = new SplittableRandom(seed);
        var kinds = List.copyOf(kinds().entrySet());
        Map<String, Integer> outcomes = new TreeMap<>();
        for (int i = 0; i < times; i++) {
            var kind = kinds.get(i % kinds.size());
            Path data = FileDamage.copy(killed, folder.resolve("data-" + i));
            Path file = data.resolve(kind.getValue().get(random.nextInt(kind.getValue().size())));
            long at = random.nextLong(Files.size(file));
            FileDamage.flip(file, at, random.nextInt(Byte.SIZE));
            try {
                outcomes.merge(kind.getKey() + " " + outcome(data, file), 1, Integer::sum);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("octet " + at + " of " + file, e);
            }
            PrivateFiles.deleteDirectory(data);
        }
        System.out.println("damaged files: " + outcomes);
    }

    private static Outcome outcome(Path data, Path file) throws IOException {
        var logged = new LoggedLines("TEXT");
        logged.listen();
        try (CulverServer server = Commands.serve(data)) {
            if (servesAll(server)) {
                return Outcome.NOTHING_MISSING;
            }
            logged.await("ERROR", file.toString());
            return Outcome.MAIL_MISSING;
        } catch (UnusableStoreException refusal) {
            String message = String.valueOf(refusal.getMessage());
            assertTrue(message.contains(file.toString()), message);
            return Outcome.START_REFUSED;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        } finally {
            logged.leave();
        }
    }

    private static boolean servesAll(CulverServer server) {
        try (var client =
                ImapClient.connect(server.frontend().orElseThrow().address().orElseThrow())) {
            client.read();
            if (!client.login(USER, Commands.PASSWORD).isOk()
                    || !client.command("SELECT INBOX").isOk()) {
                return false;
            }
            List<Integer> served = served(client);
            Response found = client.command("UID SEARCH RETURN (COUNT) BODY text-");
            Response appended = client.append("INBOX", message(MESSAGES + 1));
            assertFalse(appended.isOk() && GIVEN.contains(given(appended)), appended.status());
            if (served.size() < MESSAGES || !found.isOk() || !appended.isOk()) {
                return false;
            }
            String count = found.untagged().getFirst().text();
            assertTrue(count.endsWith(" COUNT " + MESSAGES), count);
            return true;
        }
    }

    /** The messages that can be fetched. None may differ from what was appended. */
    private static List<Integer> served(ImapClient client) {
        List<Integer> served = new ArrayList<>();
        for (int uid = 1; uid <= MESSAGES; uid++) {
            Response fetched = client.command("UID FETCH " + uid + " (ENVELOPE BODY.PEEK[])");
            for (ResponseLine line : fetched.untagged()) {
                if (fetched.isOk() && line.text().contains("BODY[] {")) {
                    assertEquals(text(uid), new String(line.literal(), StandardCharsets.US_ASCII));
                    served.add(uid);
                }
            }
        }
        return served;
    }

    private static String append(ImapClient client, int number) {
        return given(client.append("INBOX", message(number)).orThrow());
    }

    private static String given(Response appended) {
        return appended.status().replaceAll(".*APPENDUID (\\d+ \\d+).*", "$1");
    }

    private static byte[] message(int number) {
        return text(number).getBytes(StandardCharsets.US_ASCII);
    }

    /** Every fifth message is large enough for a blob file. */
    private static String text(int number) {
        byte[] noise = new byte[number % 5 == 0 ? 40_000 : 200];
        new SplittableRandom(number).nextBytes(noise);
        return "Subject: mail %s\r\n\r\ntext-%s\r\n%s\r\n"
                .formatted(
                        number,
                        number,
                        HexFormat.of().formatHex(noise).replaceAll(".{76}", "$0\r\n"));
    }
}
