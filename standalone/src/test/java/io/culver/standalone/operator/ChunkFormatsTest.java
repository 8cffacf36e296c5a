package io.culver.standalone.operator;

import static io.culver.proto.chunk.ChunkCodec.DECODED_BASE64;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.testkit.AttachedFile;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Chunks with decoded base64 are written by each store, and travel as they are. */
@Tag("slow")
class ChunkFormatsTest {
    private static final byte[] MAIL = AttachedFile.of(380_000);

    @TempDir private Path folder;

    private Site open(String name, String... settings) throws IOException {
        return new Site(folder.resolve(name), Clock.systemUTC(), settings);
    }

    private Site openOld(String name) throws IOException {
        Path store = Files.createDirectories(folder.resolve(name).resolve("store"));
        Files.writeString(store.resolve("FORMAT"), "culver-store 2\n");
        return open(name);
    }

    private static void fill(Site site) {
        site.must("account add ada --password=PASSWORD");
        append(site);
    }

    private static void append(Site site) {
        try (ImapClient client = site.logIn("ada")) {
            client.append("INBOX", MAIL).orThrow();
        }
    }

    /** That of the second chunk of each message. */
    private static List<Byte> formats(Site site) {
        Store store = site.server().node().orElseThrow().core().mail().store();
        AccountId ada = site.idOf("ada").orElseThrow();
        // A restart skips ids.
        return LongStream.range(1, 20_000)
                .mapToObj(it -> store.messages().get(ada, List.of(new EmailId(it))))
                .flatMap(it -> it.found().entrySet().stream())
                .map(it ->
                        store.blobs()
                                .get(ada, it.getKey(), it.getValue().blob().id(), 1)
                                .shared()[0])
                .sorted()
                .toList();
    }

    private static void assertWhole(Site site) {
        var random = new SplittableRandom(1);
        try (ImapClient client = site.logIn("ada")) {
            client.command("EXAMINE INBOX").orThrow();
            assertArrayEquals(MAIL, fetch(client, ""));
            for (int i = 0; i < 50; i++) {
                int from = random.nextInt(MAIL.length);
                int length = random.nextInt(1, MAIL.length - from + 1);
                assertArrayEquals(
                        Arrays.copyOfRange(MAIL, from, from + length),
                        fetch(client, "<%s.%s>".formatted(from, length)));
            }
        }
        site.must("account verify --content ada");
    }

    private static byte[] fetch(ImapClient client, String partial) {
        return client.command("FETCH * BODY.PEEK[]" + partial)
                .orThrow()
                .untagged()
                .getFirst()
                .literal();
    }

    private static String formatOf(Path store) throws IOException {
        return Files.readString(store.resolve("FORMAT")).strip();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewStoreAndItsBucketHaveThem(boolean isEncrypted) throws IOException {
        var masters = new MasterKeyFile(folder.resolve("master-keys"));
        try (Site site = open("new", masters.settings(isEncrypted, "objects.round=1d"))) {
            fill(site);
            assertEquals(List.of(DECODED_BASE64), formats(site));
            assertWhole(site);

            EncryptionContract.assertSays("1 deleted from the store", site.must("objects move"));
            assertWhole(site);
        }
    }

    @Test
    void anOldStoreGetsThemAtItsFirstStart() throws IOException {
        try (Site site = openOld("old")) {
            assertEquals("culver-store 35", formatOf(site.data().resolve("store")));
            fill(site);
            assertEquals(List.of(DECODED_BASE64), formats(site));
            assertWhole(site);
        }
    }

    @Test
    void aPackAndAMoveKeepThem() throws IOException {
        try (Site site = open("new");
                Site unpacked = open("unpacked");
                Site moved = open("moved")) {
            fill(site);
            site.must("account pack ada " + folder.resolve("ada.pack"));
            unpacked.must("account unpack " + folder.resolve("ada.pack"));
            site.must("account move ada --to=" + moved.data());

            for (Site other : List.of(unpacked, moved)) {
                assertEquals(List.of(DECODED_BASE64), formats(other));
                assertWhole(other);
            }
        }
    }

    @Test
    void aStandbyKeepsThem() throws IOException {
        try (Site site = open("primary");
                Site standby = open("standby")) {
            fill(site);
            standby.must(site.invite());
            SiteSwitch.hand(site, standby);

            assertEquals(List.of(DECODED_BASE64), formats(standby));
            assertWhole(standby);
        }
    }
}
