package io.culver.standalone.http;

import static io.culver.standalone.http.MarkedAccount.DOMAIN;
import static io.culver.standalone.http.MarkedAccount.NAME;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.node.NodeCatalogue;
import io.culver.storage.catalogue.Section;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Gives a store each kind of row, and notes which kinds its rotations have met. */
final class RowKinds {
    private final KeyedServer server;
    private final Set<Section> met = new HashSet<>();

    RowKinds(KeyedServer server) {
        this.server = server;
    }

    void useEachFeature(Path folder) throws Exception {
        try (var pushes = new PushService()) {
            var _ = new MarkedAccount(server.api, pushes);
        }
        server.add("held@example.org");
        server.add("deleted@example.org");
        Path script = Files.writeString(folder.resolve("script"), "if false { stop; }");
        for (String it :
                List.of(
                        "search rebuild " + NAME,
                        "sieve put-global before " + script,
                        "hold add order held@example.org",
                        "account delete deleted@example.org",
                        "group address add " + MarkedAccount.GROUP + " team@" + DOMAIN,
                        "domain add suspended.example",
                        "domain suspend suspended.example",
                        "domain add removed.example",
                        "domain remove removed.example")) {
            server.must(it);
        }
    }

    /** Leaves an export, an administrator's upload and a user's upload, and returns their check. */
    Runnable leaveFiles(String user, int month) {
        ServedApi before = server.api;
        String token = before.administrator("operator" + month, false, false);
        JsonNode task = before.awaited(token, before.call(token, "export", "account", user)).ok();
        String export = task.requiredAt("/result/file").asString();
        String text = "A file of month " + month;
        HttpRequest.Builder upload =
                before.request(token, "/api/v1/file/upload?name=own")
                        .POST(HttpRequest.BodyPublishers.ofString(text));
        String own = before.send(upload).ok().required("file").asString();
        String account =
                new JmapUser(before, user, "")
                        .session()
                        .path("primaryAccounts")
                        .iterator()
                        .next()
                        .asString();
        String blob = new JmapUser(before, user, account).upload(text);
        return () -> {
            ServedApi api = server.api;
            assertEquals(
                    "done",
                    api.call(token, "task show", "task", task.required("task").asLong())
                            .ok()
                            .path("state")
                            .asString());
            HttpResponse<String> zip =
                    api.send(
                            api.request(token, "/api/v1/file/download?file=" + export),
                            HttpResponse.BodyHandlers.ofString());
            assertTrue(zip.statusCode() == 200 && zip.body().startsWith("PK"), zip::toString);
            assertEquals(
                    text, api.send(api.request(token, "/api/v1/file/download?file=" + own)).body());
            assertEquals(text, api.send(new JmapUser(api, user, account).download(blob)).body());
        };
    }

    private void scan(Consumer<Registry.Row> visitor) {
        server.registry()
                .forEach(DirectorySlice.ALL.getFirst(), DirectorySlice.ALL.getLast(), visitor);
    }

    void noteKinds() {
        scan(it -> met.add(NodeCatalogue.ALL.require(it.section())));
    }

    /** The kinds of the catalogue that no rotation has met. */
    Set<String> unmet() {
        return NodeCatalogue.ALL.sections().stream()
                .filter(it -> !met.contains(it))
                .map(Section::form)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** A row that no key opens is returned as ciphertext, which begins with C0, C1 or C2. */
    void requireReadable() {
        scan(row -> {
            if (NodeCatalogue.ALL.require(row.section()).encryption() != Section.Key.NONE
                    && row.value().size() > 0) {
                boolean isCiphertext = (row.value().shared()[0] & 0xFC) == 0xC0;
                assertFalse(
                        isCiphertext || row.value().equals(Registry.LOCKED),
                        row.section() + " " + row.name());
            }
        });
    }
}
