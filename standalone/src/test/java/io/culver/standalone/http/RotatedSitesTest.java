package io.culver.standalone.http;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.storage.codec.SealingKey;
import io.culver.testkit.net.ReservedPort;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two sites rotate and destroy their master keys before, in and after a failover. */
@Proof
@Timeout(600)
class RotatedSitesTest {
    /** The kinds of rows that only a site with a standby has, or that standby. */
    static final List<String> KINDS =
            List.of(
                    "lingering-hold-XYZ",
                    "site",
                    "site-changed ACCOUNT",
                    "site-key-XYZ",
                    "site-left-out/PART",
                    "site-passes",
                    "site-rescued-XYZ",
                    "site-suspension",
                    "site-used-XYZ");

    private static final String ADA = "ada@example.org";
    private static final String LEFT_OUT = "unpacked@example.org";

    @TempDir private Path folder;
    private final int southPort = ReservedPort.next();
    private final Set<String> unmet = new TreeSet<>(KINDS);

    @Test
    void keepTheirRowsAndAllMail() throws Exception {
        try (KeyedServer south = site("south", southPort);
                KeyedServer north = site("north", ReservedPort.next())) {
            follow(south, north);
            north.must("site pause");
            south.must("domain add waiting.example");
            rotate(south);
            rotate(north);
            String status = north.run("site status").output();
            assertTrue(status.contains(LEFT_OUT), status);
            north.must("site resume");
            eventually(() -> north.run("domain list").output().contains("waiting.example"));

            north.must("site pause");
            assertEquals(2, south.deliver(ADA, "rescued"));
            north.must("site promote --force");
            assertEquals(2, north.deliver(ADA, "later"));
            north.must("account person " + ADA + " Lovelace");
            rotate(north);
            north.must("site rescue --from=127.0.0.1:" + southPort);
            rotate(south);

            assertEquals(List.of("first", "later", "rescued"), north.words(ADA));
            north.must("account verify --all --content");
            assertEquals(Set.of(), unmet);
        }
    }

    private KeyedServer site(String name, int port) throws IOException {
        return new KeyedServer(
                Files.createDirectory(folder.resolve(name)),
                Map.of("culver.site.port", port, "culver.site.pause", "20ms"));
    }

    /** Ends when the standby obeys a released hold, and leaves an account out. */
    private void follow(KeyedServer south, KeyedServer north) throws IOException {
        south.add(ADA);
        south.add(LEFT_OUT);
        assertEquals(2, south.deliver(ADA, "first"));
        assertEquals(2, south.deliver(LEFT_OUT, "packed"));
        Path pack = folder.resolve("pack");
        south.must("account pack %s %s".formatted(LEFT_OUT, pack));
        assertEquals(2, south.deliver(LEFT_OUT, "unpacked"));
        Path invitation = Files.writeString(folder.resolve("invitation"), south.must("site add n"));
        north.must("site follow 127.0.0.1:%s --invitation=%s".formatted(southPort, invitation));
        eventually(() -> south.run("site status").output().contains("has every change"));

        south.must("hold add order " + ADA);
        south.must("hold release order");
        eventually(() -> new RowKinds(north).has("lingering-hold-XYZ"));
        south.must("account delete " + LEFT_OUT);
        south.must("account unpack --replace " + pack);
        eventually(() -> north.run("site status").output().contains("another history"));
    }

    /** The steps of the guide. */
    private void rotate(KeyedServer site) throws IOException {
        var rows = new RowKinds(site);
        rows.noteKinds();
        unmet.retainAll(rows.unmet());
        String old = Files.readAllLines(site.keyFile).getFirst();
        String next = KeyedServer.newKey();
        KeyedServer.writeKeys(site.keyFile, List.of(next, old));
        Path safeCopy = Files.write(folder.resolve("safe-copy"), List.of(next, old));
        site.must("encryption rotate --safe-copy=" + safeCopy);
        site.advance(Duration.ofSeconds(1));
        site.must("backup " + Files.createTempDirectory(folder, "backups").resolve("store"));
        site.must(
                "encryption retire "
                        + new SealingKey(Base64.getDecoder().decode(old)).fingerprint());
        KeyedServer.writeKeys(site.keyFile, List.of(next));
        site.restart();
        rows.requireReadable();
    }
}
