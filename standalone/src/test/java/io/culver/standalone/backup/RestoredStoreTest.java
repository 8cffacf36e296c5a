package io.culver.standalone.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.limits.LifeLimits;
import io.culver.node.admin.cluster.AdoptStore;
import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Searches are right after an older copy of {@code store/} was restored, but not {@code search/}.
 */
@Tag("slow")
class RestoredStoreTest {
    @TempDir private Path data;
    @TempDir private Path backup;

    @Test
    void findsNewMailAndNoLostMail() throws IOException {
        try (CulverServer server = Commands.serve(data)) {
            try (AdministrationClient administration = AdministrationClient.open(data)) {
                Commands.addAccount(administration, "ada");
            }
            append(15, "kept", server);
        }
        copy(data.resolve("store"), backup.resolve("store"));
        try (CulverServer server = Commands.serve(data)) {
            append(5, "lost", server);
        }
        delete(data.resolve("store"));
        copy(backup.resolve("store"), data.resolve("store"));
        try (CulverServer server = Commands.serve(data)) {
            append(15, "new", server);
            try (ImapClient client = logIn(server)) {
                assertEquals(List.of(), search(client, "BODY lost"));
            }
        }
    }

    /** Their UIDs after the backup are given to other messages. RFC 9051 §2.3.1.1 */
    @Test
    void mailProgramsLoadRestoredMailAnew() throws IOException {
        try (CulverServer server = Commands.serve(data)) {
            try (AdministrationClient administration = AdministrationClient.open(data)) {
                Commands.addAccount(administration, "ada");
            }
            append(3, "kept", server);
            try (ImapClient selected = logIn(server);
                    ImapClient client = Commands.logIn(server, "ada")) {
                selected.command("STORE 2 +FLAGS (\\Flagged)").orThrow();
                String messages = messages(client);
                long before = uidValidity(client, "INBOX");
                Commands.run(0, "account", "resync", "--data=" + data, "--all");
                selected.sendLine("a NOOP");
                assertTrue(selected.read().startsWith("* BYE"), "its UIDs are not valid any more");
                assertTrue(uidValidity(client, "INBOX") > before);
                assertEquals(uidValidity(client, "INBOX"), uidValidity(client, "Sent"));
                assertEquals(messages, messages(client));
            }
            append(2, "new", server);
        }
        try (CulverServer server = Commands.serve(data)) {
            Commands.run(0, "account", "verify", "--data=" + data, "--all");
            append(1, "later", server);
        }
    }

    @Test
    void eachOfManyAccountsIsRenewedOnceAtItsFirstUse() throws IOException {
        List<Long> before;
        try (CulverServer server = Commands.serve(data);
                AdministrationClient administration = AdministrationClient.open(data)) {
            Stream.of("ada", "bob").forEach(it -> Commands.addAccount(administration, it));
            Path list =
                    Files.writeString(
                            backup.resolve("list.csv"),
                            IntStream.range(0, LifeLimits.RENEWED_AT_START)
                                    .mapToObj(it ->
                                            "user"
                                                    + it
                                                    + ",{SHA256}QQTTb42iwlQ0n4WDZ5Pr4CngyVcGOjTJHC6SAxh7VjE=\n")
                                    .collect(Collectors.joining("", "name,hash\n", "")));
            Commands.run(0, "account", "add", "--data=" + data, "--from=" + list);
            append(2, "kept", server);
            var _ = administration.backUp(backup.resolve("store"));
            append(2, "lost", server);
            before = uidValidities(server, "ada", "bob");
        }
        delete(data.resolve("store"));
        copy(backup.resolve("store"), data.resolve("store"));

        List<Long> renewed;
        try (CulverServer server = Commands.serve(data);
                AdministrationClient administration = AdministrationClient.open(data)) {
            Commands.run(0, "cluster", "adopt", "--rehearsal", "--data=" + data);
            append(3, "new", server);
            Commands.addAccount(administration, "cy");
            renewed = uidValidities(server, "ada", "cy");
            assertTrue(renewed.getFirst() > before.getFirst());
            assertTrue(administration.run(new AdoptStore()).wasCopy());
        }
        try (CulverServer server = Commands.serve(data)) {
            assertEquals(renewed, uidValidities(server, "ada", "cy"));
            assertTrue(uidValidities(server, "bob").getFirst() > before.getLast());
            Commands.run(0, "account", "verify", "--data=" + data, "--all");
        }
    }

    private static List<Long> uidValidities(CulverServer server, String... logins) {
        List<Long> all = new ArrayList<>();
        for (String login : logins) {
            try (ImapClient client = Commands.logIn(server, login)) {
                all.add(uidValidity(client, "INBOX"));
            }
        }
        return all;
    }

    private static long uidValidity(ImapClient client, String mailbox) {
        String text =
                client.command("STATUS " + mailbox + " (UIDVALIDITY)")
                        .orThrow()
                        .untagged()
                        .getFirst()
                        .text();
        return Long.parseLong(text.replaceAll(".*UIDVALIDITY (\\d+).*", "$1"));
    }

    private static String messages(ImapClient client) {
        client.command("SELECT INBOX").orThrow();
        var fetched = client.command("FETCH 1:* (UID FLAGS INTERNALDATE EMAILID)").orThrow();
        client.command("UNSELECT").orThrow();
        return fetched.untagged().stream().map(ResponseLine::text).toList().toString();
    }

    /** Appends messages, and checks that a search for their text finds just them. */
    private static void append(int count, String text, CulverServer server) {
        try (ImapClient client = logIn(server)) {
            int before = search(client, "ALL").size();
            for (int i = 0; i < count; i++) {
                String message = "Subject: mail\r\n\r\nThis is " + text + ".\r\n";
                client.append("INBOX", message.getBytes(StandardCharsets.US_ASCII)).orThrow();
            }
            List<String> all = search(client, "ALL");
            assertEquals(before + count, all.size());
            assertEquals(all.subList(before, all.size()), search(client, "BODY " + text));
        }
    }

    private static ImapClient logIn(CulverServer server) {
        ImapClient client = Commands.logIn(server, "ada");
        client.command("SELECT INBOX").orThrow();
        return client;
    }

    /** The message numbers in the response. */
    private static List<String> search(ImapClient client, String criteria) {
        return client.command("SEARCH " + criteria).orThrow().untagged().stream()
                .map(ResponseLine::text)
                .filter(line -> line.startsWith("* SEARCH"))
                .flatMap(line -> Stream.of(line.substring("* SEARCH".length()).split(" ")))
                .filter(number -> !number.isEmpty())
                .toList();
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.toList().reversed()) {
                Files.delete(file);
            }
        }
    }
}
