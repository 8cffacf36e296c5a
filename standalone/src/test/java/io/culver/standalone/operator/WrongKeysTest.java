package io.culver.standalone.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.Registry;
import io.culver.node.admin.keys.KeyRecord;
import io.culver.storage.codec.SealingKey;
import io.culver.testkit.Eventually;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node whose files lack a key that the store needs. */
@Tag("slow")
@Timeout(120)
class WrongKeysTest {
    private static final String RIGHT = key(1);
    private static final String WRONG = key(2);

    @TempDir Path folder;
    private final Desk.AheadClock clock = new Desk.AheadClock();

    private static String key(int number) {
        return Base64.getEncoder().encodeToString(ByteBuffer.allocate(32).putInt(number).array());
    }

    private static String fingerprint(String key) {
        return new SealingKey(Base64.getDecoder().decode(key)).fingerprint();
    }

    /** The other setting keeps the right key. */
    private String[] with(String setting, String... keys) throws IOException {
        Path right = Files.writeString(folder.resolve("right"), RIGHT);
        Path file = Files.write(folder.resolve("keys"), List.of(keys));
        Stream<String> files =
                Stream.of("objects.keys", "mailbox.credential-keys")
                        .map(it -> it + "=" + (it.equals(setting) ? file : right));
        return Stream.concat(files, Stream.of("site.port=", "objects.round=1d", "objects.after=2m"))
                .toArray(String[]::new);
    }

    /** Stores something under the first key of each file. */
    private void use(Site site, String account) throws IOException {
        site.must("account add " + account + " --password=PASSWORD");
        site.must("account app-password add " + account + " phone");
        try (ImapClient client = site.logIn(account)) {
            client.append("INBOX", Site.message("old")).orThrow();
        }
        clock.advance(Duration.ofMinutes(3));
        site.must("objects move");
    }

    private static void assertLacks(Site site, String setting, String fingerprint) {
        String verdict = site.run("cluster check").output();
        assertTrue(
                verdict.startsWith("DEGRADED")
                        && verdict.contains("key culver." + setting + " " + fingerprint),
                verdict);
    }

    @ParameterizedTest
    @ValueSource(strings = {"objects.keys", "mailbox.credential-keys"})
    void isNamedAtTheStartUntilTheKeyIsBackOrForgotten(String setting) throws IOException {
        try (var site = new Site(folder.resolve("data"), clock, with(setting, RIGHT))) {
            use(site, "ada");
            site.restart(with(setting, WRONG));
            assertLacks(site, setting, fingerprint(RIGHT));
            site.must("account add bob --password=PASSWORD");
            site.logIn("bob").close();
            site.restart(with(setting));
            assertLacks(site, setting, fingerprint(RIGHT));
            site.restart(with(setting, RIGHT));
            site.must("cluster check");
            assertTrue(
                    site.run("cluster forget-key " + fingerprint(RIGHT))
                            .output()
                            .contains("the first key"));
        }
    }

    /** As the manual's line with openssl calculates it. */
    @Test
    void aFingerprintStaysTheSame() {
        assertEquals("2c3767eca98640cc", fingerprint(key(0)));
    }

    @Test
    void aWrongKeyThatHasEncryptedSomethingIsNeededToo() throws IOException {
        String setting = "mailbox.credential-keys";
        try (var site = new Site(folder.resolve("data"), clock, with(setting, RIGHT))) {
            use(site, "ada");
            site.restart(with(setting, WRONG));
            use(site, "bob");
            site.restart(with(setting, RIGHT, WRONG));
            site.must("cluster check");
            site.restart(with(setting, RIGHT));
            assertLacks(site, setting, fingerprint(WRONG));
            site.must("cluster forget-key " + fingerprint(WRONG));
            site.must("cluster check");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"objects.keys", "mailbox.credential-keys"})
    void aStoreOf06IsJudgedByItsAccounts(String setting) throws IOException {
        try (var site = new Site(folder.resolve("data"), clock, with(setting, RIGHT))) {
            use(site, "ada");
            Registry registry = site.registry();
            registry.delete(registry.find(KeyRecord.SECTION, KeyRecord.NAME).orElseThrow());
            site.restart(with(setting, WRONG));
            Eventually.eventually(() -> site.run("cluster check").exit() != 0);
            assertLacks(site, setting, "unknown");
            site.must("cluster forget-key unknown");
            site.must("cluster check");
        }
    }
}
