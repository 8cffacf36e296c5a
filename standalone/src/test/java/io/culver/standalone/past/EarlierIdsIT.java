package io.culver.standalone.past;

import static java.util.Optional.empty;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.node.feature.past.BringBack;
import io.culver.node.feature.past.ListMissing;
import io.culver.node.feature.past.Recovery;
import io.culver.node.feature.past.RowId;
import io.culver.node.feature.past.ShowTimeline;
import io.culver.node.feature.past.TimelineRow;
import io.culver.node.feature.past.UndoRow;
import io.culver.node.frame.api.RecordJson;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.standalone.whole.CulverProcess;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The ids that version 0.4 has printed for rows, results and losses mean the same after an upgrade.
 * {@code -Dpast=COMMIT} records its store and ids again.
 */
@Proof
class EarlierIdsIT {
    private static final EarlierVersion VERSION = EarlierVersion.FOURTH;
    private static final LoginName ADA = new LoginName("ada");

    /**
     * What the ids would have brought back.
     *
     * @param time of the recording
     */
    public record Previews(Instant time, List<Preview> all) {}

    /** The preview of one id. */
    public record Preview(String id, List<Recovery.Mailbox> mailboxes) {}

    @Test
    void eachIdBringsBackWhatItDid(@TempDir Path folder) throws Exception {
        var site = new PastSite(folder, "site");
        Path archive = VERSION.recorded("ids.zip");
        Path shown = VERSION.recorded("ids.json");
        if (VERSION.isRewritten()) {
            Files.writeString(shown, RecordJson.write(write(site)) + "\n");
            FolderArchive.pack(site.data.resolve("store"), archive);
        } else {
            FolderArchive.unpack(archive, site.data.resolve("store"));
        }
        Previews previews = RecordJson.readResult(Previews.class, Files.readString(shown));
        assertEquals(25, previews.all().size(), previews::toString);
        try (CulverServer _ = site.startAt(previews.time());
                var client = AdministrationClient.open(site.data)) {
            assertAll(
                    previews.all().stream()
                            .map(it -> () -> assertMeans(client, it.id(), it.mailboxes())));
            assertEquals(
                    List.of(TimelineRow.Offer.ASK, TimelineRow.Offer.NONE),
                    rows(client).stream().limit(2).map(TimelineRow::offer).toList());
            assertTrue(bringBack(client, List.of(), false).messages() > 0);
            assertEquals(List.of(), losses(client));
        }
    }

    private static Previews write(PastSite site) throws IOException, InterruptedException {
        try (CulverProcess server = site.start(VERSION);
                var client = AdministrationClient.open(site.data)) {
            site.run(VERSION, "account", "add", "ada", "--hash={PLAIN}secret");
            haveAccidents(site);
            Set<String> ids = new TreeSet<>();
            Recovery undone = undo(client, rows(client).getFirst().id().value(), false);
            ids.add(undone.undo().orElseThrow().value());
            rows(client).forEach(it -> ids.add(it.id().value()));
            losses(client).forEach(it -> ids.add(it.id()));
            List<Preview> previews = ids.stream().map(it -> preview(client, it)).toList();
            server.stop();
            return new Previews(Instant.now(), previews);
        }
    }

    private static Preview preview(AdministrationClient client, String id) {
        Recovery recovery =
                isRow(id) ? undo(client, id, true) : bringBack(client, List.of(id), true);
        return new Preview(id, recovery.mailboxes());
    }

    private static void assertMeans(
            AdministrationClient client, String id, List<Recovery.Mailbox> before) {
        assertEquals(before, undo(client, id, true).mailboxes(), "timeline undo " + id);
        if (!new RowId(id).mayRemove()) {
            assertEquals(
                    before, bringBack(client, List.of(id), true).mailboxes(), "bring-back " + id);
        }
    }

    private static boolean isRow(String id) {
        return id.contains("_");
    }

    private static void haveAccidents(PastSite site) {
        List<String> own = List.of("A", "B", "C", "D", "D/d", "E", "E/e", "F", "G");
        own.forEach(it -> on(site, 1, "CREATE " + it));
        Stream.concat(own.stream(), Stream.of("INBOX", "Trash"))
                .forEach(it -> on(site, 1, append(it), append(it), append(it)));
        String mark = "STORE 1:* +FLAGS (\\Deleted)";
        String markOne = "STORE 1 +FLAGS (\\Deleted)";
        on(site, 1, "SELECT A", "MOVE 1:2 Trash", "SELECT Trash", mark, "CLOSE");
        on(site, 2, "SELECT B", markOne, "CLOSE");
        on(site, 3, "SELECT B", markOne, "CLOSE");
        on(site, 1, "SELECT C", "COPY 1 Trash", "COPY 2 Archive", mark, "CLOSE");
        on(
                site,
                1,
                "DELETE D/d",
                "DELETE D",
                "RENAME E Trash/E",
                "RENAME F Filed",
                "SELECT G",
                mark);
        on(site, 1, append("Drafts"), append("Drafts"), "SELECT Drafts", markOne, "CLOSE");
        on(site, 1, "SELECT INBOX", mark, "CLOSE");
    }

    private static String append(String mailbox) {
        return "APPEND " + mailbox + " {8+}\r\nA: b\r\n\r\n";
    }

    /** Runs commands from the address with this number. */
    private static void on(PastSite site, int computer, String... commands) {
        try (var socket =
                new Socket(
                        site.imap.getAddress(),
                        site.imap.getPort(),
                        InetAddress.ofLiteral("127.0.0." + computer),
                        0)) {
            String session =
                    "a LOGIN ada secret\r\na "
                            + String.join("\r\na ", commands)
                            + "\r\na LOGOUT\r\n";
            socket.getOutputStream().write(session.getBytes(StandardCharsets.UTF_8));
            String responses =
                    new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertFalse(responses.matches("(?s).*\na (NO|BAD).*"), responses);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<TimelineRow> rows(AdministrationClient client) {
        return client.run(
                        new ShowTimeline(ADA, empty(), empty(), empty(), empty(), empty(), empty()))
                .rows();
    }

    private static List<ListMissing.Entry> losses(AdministrationClient client) {
        return client.run(new ListMissing(ADA, empty(), empty(), empty(), empty())).losses();
    }

    private static Recovery undo(AdministrationClient client, String id, boolean isPreview) {
        return client.run(new UndoRow(ADA, new RowId(id), empty(), List.of(), isPreview, false));
    }

    private static Recovery bringBack(
            AdministrationClient client, List<String> ids, boolean isPreview) {
        return client.run(new BringBack(ADA, ids, empty(), empty(), List.of(), isPreview, false));
    }
}
