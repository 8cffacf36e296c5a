package io.culver.standalone.past;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import io.culver.model.LoginName;
import io.culver.node.admin.account.UndeleteAccount;
import io.culver.node.admin.upkeep.VerifyAccounts;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.standalone.Culver;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.Settings;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.EarlierVersion;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Accounts with every kind of data look the same after {@code culver account move}: to IMAP clients
 * with UIDs, UIDVALIDITY and mod-sequences, and to operators with their history.
 */
abstract class MovedAccountsContract {
    private static final Path STORES =
            Path.of("src", "test", "past", EarlierVersion.FIRST.commit());

    @TempDir private Path folder;

    /** The settings of the store that gets the accounts. */
    abstract Map<String, Object> store() throws IOException, InterruptedException;

    @Test
    void lookTheSame() throws IOException, InterruptedException {
        Path old = folder.resolve("old");
        Path next = folder.resolve("new");
        FolderArchive.unpack(STORES.resolve("embedded.zip"), old);
        try (CulverServer source = serve(old, Map.of("culver.store", "embedded"));
                CulverServer target = serve(next, store())) {
            try (AdministrationClient administration = AdministrationClient.open(old)) {
                administration.run(new UndeleteAccount(new LoginName(PastMail.CAROL)));
            }
            assertEquals(
                    0, Culver.run("account", "move", "--all", "--data=" + old, "--to=" + next));
            List<String> expected = Files.readAllLines(STORES.resolve("embedded.txt"));
            try (AdministrationClient administration = AdministrationClient.open(next)) {
                assertIterableEquals(expected, ShownMail.ofAll(imap(target), administration));
                assertEquals(List.of(), differences(administration));
            }
            try (AdministrationClient administration = AdministrationClient.open(old)) {
                assertIterableEquals(expected, ShownMail.ofAll(imap(source), administration));
            }
        }
    }

    private static CulverServer serve(Path data, Map<String, Object> store) throws IOException {
        Map<String, Object> settings = new HashMap<>(store);
        settings.put("culver.data", data.toString());
        settings.put("culver.imap.port", 0);
        settings.put("culver.imap.insecure-plaintext-login", true);
        settings.put("culver.mailbox.retention", "36500d");
        return CulverServer.start(Settings.of(settings));
    }

    private static InetSocketAddress imap(CulverServer server) {
        return server.frontend().orElseThrow().address().orElseThrow();
    }

    private static List<String> differences(AdministrationClient administration) {
        List<String> differences = new ArrayList<>();
        for (String login : PastMail.LOGINS) {
            new OperationsClient(administration.channel())
                    .run(new VerifyAccounts(Optional.of(new LoginName(login)), false, true))
                    .examples()
                    .forEach(it -> differences.add(it.text()));
        }
        return differences;
    }
}
