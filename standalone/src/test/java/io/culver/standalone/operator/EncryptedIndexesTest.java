package io.culver.standalone.operator;

import static io.culver.standalone.operator.EncryptionContract.add;
import static io.culver.standalone.operator.EncryptionContract.append;
import static io.culver.standalone.operator.EncryptionContract.assertSays;
import static io.culver.standalone.operator.EncryptionContract.keyOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.store.encryption.KeyRows;
import io.culver.model.AccountId;
import io.culver.model.Release;
import io.culver.testkit.Eventually;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The search indexes beside an encrypted store, as its keys and formats change. */
@Tag("slow")
@Timeout(300)
class EncryptedIndexesTest {
    private static final String WORD = "qvxzjkwbhgf";

    @TempDir Path folder;
    private MasterKeyFile masters;

    @BeforeEach
    void writeKeys() throws IOException {
        masters = new MasterKeyFile(folder.resolve("master-keys"));
    }

    /** Without master keys, unless it is encrypted. */
    private Site open(boolean isEncrypted) throws IOException {
        return new Site(
                folder.resolve("a"),
                Clock.systemUTC(),
                isEncrypted ? masters.settings(true) : new String[0]);
    }

    private static AccountId addIndexed(Site site, String name) {
        AccountId account = add(site, name);
        append(site, name, WORD);
        site.must("search rebuild " + name);
        return account;
    }

    /** A fuzzy search, which only an index can answer. */
    private static void assertFinds(Site site, String name) {
        try (ImapClient client = site.logIn(name)) {
            client.command("EXAMINE INBOX").orThrow();
            assertSays(
                    "* SEARCH 2", client.command("SEARCH FUZZY BODY " + WORD).orThrow().toString());
        }
    }

    private static long indexed(Site site) {
        return (long) site.meters().get("search_indexed_messages_total").functionCounter().count();
    }

    /** The files below a directory that are not empty, with an octet for each character. */
    private static Map<Path, String> files(Path directory) throws IOException {
        Map<Path, String> files = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                files.put(file, Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        files.values().removeIf(String::isEmpty);
        return files;
    }

    private Map<Path, String> index(AccountId account) throws IOException {
        return files(folder.resolve("a/search/" + account));
    }

    private void assertEncrypted(AccountId account) throws IOException {
        assertFalse(index(account).isEmpty());
        index(account)
                .forEach((file, text) ->
                        assertTrue(
                                text.startsWith("CulverE1") && !text.contains(WORD),
                                file::toString));
    }

    private void assertPlain(AccountId account) throws IOException {
        assertTrue(index(account).values().stream().anyMatch(it -> it.contains(WORD)));
        assertTrue(index(account).values().stream().noneMatch(it -> it.startsWith("CulverE1")));
    }

    private static void awaitConversion(Site site) {
        Eventually.eventually(() ->
                site.must("encryption status").contains("plain search indexes: 0, on 1 of 1"));
    }

    @Test
    void noFileOfTheDataDirectoryHasAWordOfMail() throws IOException {
        AccountId ada;
        try (Site site = open(true)) {
            ada = addIndexed(site, "ada");
            site.restart(masters.settings(true));
            assertFinds(site, "ada");
            assertEquals(0, indexed(site));
            site.must("search verify ada");
        }
        assertEncrypted(ada);
        files(folder.resolve("a"))
                .forEach((file, text) -> assertFalse(text.contains(WORD), file::toString));
    }

    @Test
    void openAndUnusedIndexesAreConvertedWithoutReadingMail() throws IOException {
        try (Site site = open(false)) {
            AccountId ada = addIndexed(site, "ada");
            AccountId bob = addIndexed(site, "bob");
            site.restart(masters.settings(false));
            assertPlain(bob);
            assertFinds(site, "ada");

            site.must(masters.enable());
            awaitConversion(site);
            assertEncrypted(ada);
            assertEncrypted(bob);
            assertFinds(site, "ada");
            assertFinds(site, "bob");
            assertEquals(0, indexed(site));
        }
    }

    @Test
    void indexesStayPlainUntilTheUpgradeIsFinalized() throws IOException {
        try (Site site = open(true)) {
            site.rows().core().mail().store().marks().lowerTo(Release.V0_7);
            site.restart(masters.settings(true));
            AccountId ada = addIndexed(site, "ada");
            site.restart(masters.settings(true));
            assertSays("plain search indexes: 1,", site.must("encryption status"));
            assertFinds(site, "ada");
            assertPlain(ada);

            site.must("cluster finalize-upgrade");
            awaitConversion(site);
            assertEncrypted(ada);
            assertFinds(site, "ada");
            assertEquals(0, indexed(site));
        }
    }

    @Test
    void aMissingOrWrongKeyIsAnOutageThatTheIndexSurvives() throws IOException {
        try (Site site = open(true)) {
            AccountId ada = addIndexed(site, "ada");
            site.restart(masters.settings(true));
            var right = keyOf(site, ada).orElseThrow();
            Map<Path, String> before = index(ada);

            assertTrue(site.registry().delete(right));
            site.restart(masters.settings(true));
            assertSays("key for stored mail is missing", site.run("search status ada").output());
            assertEquals(before, index(ada));

            var store = site.rows().core().mail().store();
            var rows =
                    new KeyRows(
                            site.registry(),
                            store.encryption().orElseThrow().masterKeys(),
                            new SecureRandom());
            assertTrue(rows.add(ada, rows.chain().orElseThrow(), Instant.EPOCH, false));
            site.restart(masters.settings(true));
            assertSays("key for stored mail is missing", site.run("search status ada").output());
            assertEquals(before, index(ada));

            assertTrue(site.registry().replace(keyOf(site, ada).orElseThrow(), right.value()));
            assertFinds(site, "ada");
            assertEquals(0, indexed(site));
        }
    }

    @Test
    void anIndexIsRebuiltIfItsAccountReturnsWithoutAKeyOrWithAnother() throws IOException {
        try (Site site = open(false)) {
            AccountId ada = addIndexed(site, "ada");
            site.must("backup " + folder.resolve("plain"));
            site.restart(masters.settings(false));
            site.must(masters.enable());
            awaitConversion(site);
            Map<Path, String> encrypted = index(ada);

            for (boolean hasAnotherKey : List.of(false, true)) {
                site.restore(folder.resolve("plain"));
                site.must("cluster adopt");
                if (hasAnotherKey) {
                    site.must(masters.enable());
                    awaitConversion(site);
                }
                site.restart(masters.settings(false));
                putBack(ada, encrypted);
                assertFinds(site, "ada");
                assertEquals(2, indexed(site));
                site.restart(masters.settings(false));
                assertNotEquals(encrypted, index(ada));
            }
            assertEncrypted(ada);
        }
    }

    private void putBack(AccountId account, Map<Path, String> files) throws IOException {
        Files.createDirectories(folder.resolve("a/search/" + account));
        for (Path file : index(account).keySet()) {
            Files.delete(file);
        }
        for (Map.Entry<Path, String> file : files.entrySet()) {
            Files.writeString(file.getKey(), file.getValue(), StandardCharsets.ISO_8859_1);
        }
    }
}
