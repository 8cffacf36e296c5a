package io.culver.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Culver admits and recommends no release of Cassandra 5.0 that is older than the tested one. */
class CassandraReleasesTest {
    private static final String RELEASES =
            "storage/src/main/java/io/culver/storage/cassandra/Releases.java";
    private static final String IMAGE = "cassandra:(\\d\\.[\\d.]*\\d|latest)";

    @Test
    void theExamplesAndTheOldestAdmittedReleaseAreTheTestKits() throws IOException {
        String tested = find("testkit/cassandra/pom.xml", "<cassandra.version>(.*)<").getFirst();

        assertNames(tested, RELEASES, "SOUND_5 = parse\\(\"(.*)\"");
        assertNames(tested, "deploy/k8s/examples/k8ssandra.yaml", "serverVersion: (.*)");
        for (String file :
                List.of(
                        "deploy/k8s/chart/values.yaml",
                        "docs/start/kubernetes.md",
                        "testkit/src/main/java/io/culver/testkit/cassandra/CassandraContainer.java")) {
            assertNames(tested, file, IMAGE);
        }
    }

    @Test
    void theManualNamesTheOldestAdmittedReleases() throws IOException {
        String admitted = String.join(", ", find(RELEASES, "SOUND_[45] = parse\\(\"(.*)\""));

        for (String page : List.of("README.md", "docs/operating/cassandra.md")) {
            assertNames(admitted, page, "(4\\.1\\.\\d+, 5[\\d.]+) or newer");
        }
    }

    @Test
    void backupsAreProvedWithTheSettingsThatTheExampleGets() throws IOException {
        String shard = find(".ci/shards.sh", "latest_shard=(\\d+)").getFirst();

        assertNames(shard, ".ci/shards", "(?m)^(\\w+) .*\\.CassandraBackupIT$");
    }

    private static void assertNames(String release, String file, String pattern)
            throws IOException {
        find(file, pattern).forEach(it -> assertEquals(release, it, file));
    }

    private static List<String> find(String file, String pattern) throws IOException {
        String text = Files.readString(SourceTree.here().root().resolve(file));
        List<String> found =
                Pattern.compile(pattern).matcher(text).results().map(it -> it.group(1)).toList();
        assertFalse(found.isEmpty(), () -> file + " names no release as " + pattern);
        return found;
    }
}
