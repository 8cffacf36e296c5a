package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.node.admin.cluster.Health;
import io.culver.testkit.PoorKernel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A server on a kernel without Landlock. */
@EnabledOnOs(OS.LINUX)
class UnconfinedWorkersIT {
    private static final List<String> KERNEL = PoorKernel.WITHOUT_LANDLOCK.wrapper();

    @TempDir private Path data;

    @Test
    void readsDocumentsAndSaysSoInTheVerdict() throws Exception {
        try (var server = new TroubledServer(data, KERNEL, List.of(), Map.of())) {
            Health health = server.health();
            assertEquals(Health.Verdict.DEGRADED, health.verdict());
            assertEquals(
                    List.of("UNCONFINED Landlock"),
                    health.symptoms().stream()
                            .map(it -> it.kind() + " " + it.by().orElseThrow())
                            .toList());

            assertTrue(server.deliver(zipped("gooseberries")));
            assertTrue(server.findsInAll("gooseberries"));
        }
    }

    @Test
    void isSoundOnceTheOperatorHasAcceptedIt() throws Exception {
        var accepted = Map.of("CULVER_SEARCH_ALLOW_UNCONFINED_WORKERS", "true");
        try (var server = new TroubledServer(data, KERNEL, List.of(), accepted)) {
            assertTrue(server.deliver(zipped("gooseberries")));
            assertTrue(server.findsInAll("gooseberries"));
            assertEquals(Health.Verdict.OK, server.health().verdict());
        }
    }

    private static String zipped(String text) throws IOException {
        var archive = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(archive)) {
            zip.putNextEntry(new ZipEntry("list.txt"));
            zip.write(text.getBytes(StandardCharsets.US_ASCII));
        }
        return String.join(
                "\r\n",
                "Subject: Shopping",
                "Content-Type: application/zip; name=list.zip",
                "Content-Transfer-Encoding: base64",
                "",
                Base64.getMimeEncoder().encodeToString(archive.toByteArray()),
                "");
    }
}
