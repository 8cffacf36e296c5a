package io.culver.standalone.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.node.admin.account.AddAccounts;
import io.culver.node.feature.hold.AddHold;
import io.culver.node.feature.hold.ShowHold;
import io.culver.node.feature.hold.store.MatterName;
import io.culver.node.frame.task.ListTasks;
import io.culver.node.frame.task.ShowTask;
import io.culver.node.frame.task.Task;
import io.culver.standalone.Culver;
import io.culver.standalone.StoreKeys;
import io.culver.standalone.http.ServedApi.Answer;
import io.culver.testkit.bucket.FakeS3;
import io.culver.testkit.imap.ImapClient;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Search and export as officers use them, on mail that is in a bucket. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HoldExportTest {
    private static final String MAIL =
            "From: eve@example.com\r\nX-Rare: seldom\r\nSubject: plan\r\n\r\nat dawn\r\n";
    private static final String DOCUMENT = "Content-Type: application/pdf\r\n\r\n%PDF\r\n";

    private Path data;
    private FakeS3 bucket;
    private ServedApi api;
    private String root;
    private String counsel;
    private String deputy;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        data = folder;
        bucket = new FakeS3();
        Map<String, Object> settings = new HashMap<>(bucket.settings("culver.objects"));
        Stream.of("after", "settle", "delete-after")
                .forEach(it -> settings.put("culver.objects." + it, "0s"));
        Stream.of("delete-rows", "single-copy")
                .forEach(it -> settings.put("culver.objects." + it, true));
        settings.putAll(StoreKeys.MEMORY); // the embedded store has no slim metas
        api = new ServedApi(data, settings);
        root = api.administrator("root", false, false);
        counsel = api.officer("counsel");
        deputy = api.officer("deputy");
    }

    @AfterAll
    void stop() throws IOException {
        api.close();
        bucket.close();
    }

    /** An account and a matter of this name. Its mail is old, and deleted. */
    private void hold(String name) {
        api.run(AddAccounts.of(new LoginName(name), Secret.of(ServedApi.PASSWORD)));
        api.run(AddHold.of(name, new LoginName(name)));
        try (ImapClient client = api.imap(name)) {
            for (String it : List.of(MAIL, DOCUMENT)) {
                client.append(
                                "INBOX (\\Deleted) \"01-Jan-2020 00:00:00 +0000\"",
                                it.getBytes(StandardCharsets.US_ASCII))
                        .orThrow();
            }
            assertEquals(0, run("objects move " + name));
            assertTrue(api.call(root, "objects status").ok().path("slim").asInt() >= 2);
            client.command("SELECT INBOX").orThrow();
            client.command("EXPUNGE").orThrow();
        }
    }

    private void approve(String matter) {
        long request = api.run(new ShowHold(new MatterName(matter))).requests().getLast().request();
        api.call(deputy, "hold approve", "matter", matter, "request", request).ok();
    }

    private int run(String line) {
        return Culver.run((line + " --data=" + data).split(" ", -1));
    }

    private HttpResponse<byte[]> download(String token, String file) {
        return api.send(
                api.request(token, "/api/v1/file/download?file=" + file),
                HttpResponse.BodyHandlers.ofByteArray());
    }

    private static List<String> texts(byte[] archive, String end) throws IOException {
        List<String> texts = new ArrayList<>();
        try (var zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
            for (ZipEntry it = zip.getNextEntry(); it != null; it = zip.getNextEntry()) {
                if (it.getName().endsWith(end)) {
                    texts.add(new String(zip.readAllBytes(), StandardCharsets.UTF_8));
                }
            }
        }
        return texts;
    }

    @Test
    void onlyTheAskingOfficerGetsAnExportAndNobodyElseCanEraseIt() throws IOException {
        hold("ada");
        Answer trail = api.call(root, "account access-history", "account", "ada");
        assertEquals(
                404,
                api.call(counsel, "hold export", "matter", "ada", "custodians", List.of("adda"))
                        .status());
        assertEquals(409, api.call(counsel, "hold export", "matter", "ada").status());
        approve("ada");
        assertEquals(
                409,
                api.call(counsel, "hold export", "matter", "ada", "text", List.of("other"))
                        .status());

        long task = api.call(counsel, "hold export", "matter", "ada").json().path("task").asLong();
        String file =
                api.call(counsel, "task wait", "task", task)
                        .ok()
                        .path("result")
                        .path("file")
                        .asString();

        for (String other : List.of(root, deputy)) {
            assertEquals(404, api.call(other, "task show", "task", task).status());
            assertFalse(api.call(other, "task list").body().contains("hold"));
            assertEquals(403, download(other, file).statusCode());
            assertEquals(403, api.call(other, "file delete", "file", file).status());
        }
        assertEquals(Optional.empty(), api.run(new ShowTask(task)).result());
        assertEquals(trail.ok(), api.call(root, "account access-history", "account", "ada").ok());
        assertEquals(0, run("account delete ada --now"));
        byte[] archive = download(counsel, file).body();
        assertEquals(List.of(MAIL, DOCUMENT), texts(archive, ".eml"));
        assertTrue(texts(archive, "logins.csv").getFirst().contains("127.0.0.1"));
        assertTrue(texts(archive, "actions.csv").getFirst().contains("\"approved\",\"deputy\""));
        assertEquals(409, api.call(counsel, "hold export", "matter", "ada").status());
    }

    @Test
    void theCommandExitsWithOneUnlessItsFileIsWhole(@TempDir Path folder) throws IOException {
        hold("bob");
        assertEquals(0, run("account delete bob --now"));
        Path zip = folder.resolve("all.zip");
        String export = "hold export bob --from eve --text seldom --output " + zip;
        assertEquals(1, run(export));
        approve("bob");
        assertEquals(0, run(export));
        assertEquals(List.of(MAIL), texts(Files.readAllBytes(zip), ".eml"));

        String search = "hold search bob --text dawn --output ";
        Path hits = folder.resolve("hits.zip");
        assertEquals(1, run(search + hits));
        approve("bob");
        assertEquals(1, run(search + zip)); // it exists
        assertEquals(1, run(search + folder.resolve("nowhere/hits.zip")));
        assertEquals(1, run(search + hits)); // the document
        assertTrue(
                texts(Files.readAllBytes(hits), "gaps.csv").getFirst().contains("\"documents\""));
        assertEquals(List.of(MAIL), texts(Files.readAllBytes(zip), ".eml"));
    }

    @Test
    void aFailedDownloadNeedsNoNewApproval(@TempDir Path folder) throws IOException {
        hold("cy");
        Path zip = folder.resolve("all.zip");
        Path obstacle = Files.createDirectory(folder.resolve("all.zip.part"));
        String export = "hold export cy --text dawn --output " + zip;
        assertEquals(1, run(export));
        approve("cy");

        assertEquals(1, run(export));
        assertFalse(Files.exists(zip));
        Files.delete(obstacle);

        Task task =
                api.run(new ListTasks(Optional.empty(), Optional.empty(), Optional.empty()))
                        .tasks()
                        .getFirst();
        assertEquals(1, run("task wait " + task.task())); // the document
        assertEquals(1, run("task download " + task.task() + " " + zip));
        assertEquals(List.of(MAIL), texts(Files.readAllBytes(zip), ".eml"));
    }
}
