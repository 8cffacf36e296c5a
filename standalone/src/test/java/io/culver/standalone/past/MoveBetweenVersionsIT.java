package io.culver.standalone.past;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.whole.CulverProcess;
import io.culver.testkit.AttachedFile;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.proof.Proof;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An account moves to the last release, and back. */
@Proof
class MoveBetweenVersionsIT {
    @Test
    void nothingIsDropped(@TempDir Path folder) throws Exception {
        var present = new PastSite(folder, "present");
        var earlier = new PastSite(folder, "earlier");
        // A store that this version creates is finalized, and moves nothing to the last release.
        try (CulverProcess creating = present.start(EarlierVersion.last())) {
            creating.stop();
        }
        try (CulverProcess _ = present.start();
                CulverProcess _ = earlier.start(EarlierVersion.last())) {
            present.run("account", "add", "ada", "--none");
            Path mail = Files.write(folder.resolve("file.eml"), AttachedFile.of(300_000));
            present.run("import", "--account=ada", mail.toString());
            present.run("account", "person", "ada", "Ada Lovelace");

            String there = present.run("account", "move", "ada", "--to=" + earlier.data);

            assertFalse(there.contains("dropped"), there);
            earlier.run("account", "verify", "--content", "ada");
            present.run("account", "delete", "ada");

            String back = earlier.run("account", "move", "ada", "--to=" + present.data);

            assertTrue(back.contains("account ada"), back);
            present.run("account", "verify", "ada");
        }
    }
}
