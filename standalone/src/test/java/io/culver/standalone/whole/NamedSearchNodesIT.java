package io.culver.standalone.whole;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.Settings;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** While a search node with a name is away, another one answers without taking its indexes. */
class NamedSearchNodesIT {
    @TempDir private Path folder;
    private final List<Integer> searchPorts =
            Stream.generate(CulverProcess::freePort).limit(2).toList();
    private final int mailboxPort = CulverProcess.freePort();
    private final int imapPort = CulverProcess.freePort();

    @Test
    void aNeighbourAnswersFromTheCopy() throws IOException {
        try (var _ = start("mailbox", "mailbox", 0);
                var frontend = start("frontend-imap", "imap", 0)) {
            AccountId account = addAccount();
            eventually(() -> {
                frontend.awaitMailboxNode();
                return true;
            });
            try (ImapClient client = CulverProcess.logIn(imapPort)) {
                client.command("SELECT INBOX").orThrow();
                append(client);
                try (var _ = start("search", "search-0", 0)) {
                    eventually(() -> found(client).equals("* SEARCH 1"));
                }
                assertTrue(hasIndex("search-0", account));
                append(client);
                try (var _ = start("search", "search-1", 1)) {
                    eventually(() -> found(client).equals("* SEARCH 1 2"));
                    assertEquals("* SEARCH 1 2", found(client));
                }
                assertFalse(hasIndex("search-1", account));
            }
        }
    }

    private boolean hasIndex(String node, AccountId account) {
        return Files.exists(folder.resolve(node).resolve("search").resolve(account.toString()));
    }

    private static void append(ImapClient client) {
        byte[] message = "Subject: one\r\n\r\nharbour\r\n".getBytes(StandardCharsets.US_ASCII);
        client.append("INBOX", message).orThrow();
    }

    /** Only a search node can answer it. */
    private static String found(ImapClient client) {
        return client.command("UID SEARCH FUZZY BODY harbours").untagged().stream()
                .map(it -> it.text().strip())
                .filter(it -> it.startsWith("* SEARCH"))
                .collect(Collectors.joining());
    }

    private AccountId addAccount() {
        try (AdministrationClient client = AdministrationClient.open(folder.resolve("mailbox"))) {
            return client.addAccount(
                    new LoginName(CulverProcess.ACCOUNT), Secret.of(CulverProcess.PASSWORD));
        }
    }

    private CulverServer start(String role, String name, int searchNode) throws IOException {
        Map<String, Object> settings = new HashMap<>();
        settings.put("culver.role", role);
        settings.put("culver.warm-up", false);
        settings.put("culver.store", "memory");
        settings.put("culver.data", folder.resolve(name).toString());
        settings.put("culver.imap.port", imapPort);
        settings.put("culver.imap.insecure-plaintext-login", true);
        settings.put("culver.mailbox.port", mailboxPort);
        settings.put("culver.mailbox.target", "127.0.0.1:" + mailboxPort);
        settings.put("culver.search.name", name);
        settings.put("culver.search.port", searchPorts.get(searchNode));
        settings.put(
                "culver.search.target",
                searchPorts.stream().map(it -> "127.0.0.1:" + it).collect(Collectors.joining(",")));
        return CulverServer.start(Settings.of(settings));
    }
}
