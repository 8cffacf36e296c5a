package io.culver.standalone.transfer;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.culver.file.FileOwner;
import io.culver.file.PrivateFiles;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import io.culver.transfer.migration.SourceFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Root runs the commands, and the files belong to the user of a service. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class RootCommandsTest {
    private static final int SERVICE = 65534;

    @TempDir private Path folder;
    private Path data;

    @BeforeEach
    void install() throws IOException {
        assumeTrue(FileOwner.isProcessOfRoot(), "only root can act for another user");
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        data = PrivateFiles.createDirectories(folder.resolve("data"));
    }

    private static List<Path> tree(Path top) throws IOException {
        try (Stream<Path> all = Files.walk(top)) {
            return all.toList();
        }
    }

    private static void giveToService(List<Path> paths) throws IOException {
        for (Path it : paths) {
            Files.setAttribute(it, "unix:uid", SERVICE, NOFOLLOW_LINKS);
        }
    }

    private static void assertNoneIsOfRoot(Path top) throws IOException {
        List<Path> ofRoot = new ArrayList<>();
        for (Path it : tree(top)) {
            if (FileOwner.of(it).isRoot()) {
                ofRoot.add(it);
            }
        }
        assertEquals(List.of(), ofRoot);
    }

    @Test
    void importsLeaveTheirRecordsToTheService() throws IOException {
        try (CulverServer server = Commands.serve(data, Commands.withCredentialKey());
                AdministrationClient client = AdministrationClient.open(data)) {
            List.of("there", "equal", "copy").forEach(it -> Commands.addAccount(client, it));
            try (ImapClient there = Commands.logIn(server, "there")) {
                KeepUidsFixture.append(there, "INBOX", "hello");
            }
            giveToService(List.of(data));

            importFrom(server, "--account=equal --keep-uids");
            importFrom(server, "--account=copy");

            assertEquals(1, SourceFiles.in(data).accounts().size());
            assertNoneIsOfRoot(data.resolve("migration"));
        }
    }

    private void importFrom(CulverServer server, String options) {
        int port = server.frontend().orElseThrow().address().orElseThrow().getPort();
        List<String> words = new ArrayList<>(List.of("import", "--data=" + data, "--user=there"));
        words.addAll(List.of("--from=imap://127.0.0.1:" + port, "--insecure-plaintext"));
        words.add("--password=" + Commands.PASSWORD);
        words.addAll(List.of(options.split(" ")));
        Commands.output(0, words.toArray(String[]::new));
    }

    @Test
    void recordsThatRootHasLeftAreNotTakenForAbsent() throws IOException {
        var files = SourceFiles.in(data);
        PrivateFiles.createDirectories(files.records());
        giveToService(List.of(data));
        var account = new AccountId(new UUID(1, 1));

        var refusal =
                assertThrows(
                        MailException.class, () -> FileOwner.read(data, () -> files.find(account)));
        assertTrue(refusal.toString().contains("chown -R"), refusal::toString);
    }

    @Test
    void renewedCertificatesStayWithTheirService() throws IOException {
        Path mailbox = folder.resolve("mailbox");
        Commands.run(0, "certificates", folder.toString());
        giveToService(tree(mailbox));

        Commands.run(0, "certificates", folder.toString());

        assertNoneIsOfRoot(mailbox);
        assertTrue(FileOwner.of(folder.resolve("authority-key.pem")).isRoot());
    }

    @Test
    void rootStartsNoServerInTheDirectoryOfAService() throws IOException {
        giveToService(List.of(data));
        Commands.refuses("runuser -u", "serve", "--data=" + data);
        Commands.refuses("runuser -u", "demo", "--data=" + data);
        assertEquals(List.of(data), tree(data));
    }

    @Test
    void theOwnerOfTheStoreDecidesWhoMayServe() throws IOException {
        Commands.serve(data).close();
        giveToService(List.of(data));
        Commands.serve(data).close();

        giveToService(tree(data));
        Commands.refuses("runuser -u", "serve", "--data=" + data);
        assertNoneIsOfRoot(data);
    }

    @Test
    void theServiceCannotMakeRootSendAnotherFileAsItsToken() throws IOException {
        Path secret = folder.resolve("secret");
        PrivateFiles.write(secret, "of root");
        Files.createSymbolicLink(data.resolve("administration.token"), secret);
        giveToService(tree(data));

        Commands.refuses("no permission for", "account", "list", "--data=" + data);
    }
}
