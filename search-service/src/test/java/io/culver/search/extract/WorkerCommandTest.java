package io.culver.search.extract;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.search.extract.sandbox.Confinement;
import io.culver.search.extract.wire.DocumentHead;
import io.culver.search.extract.wire.WorkerExit;
import java.io.DataOutputStream;
import java.io.File;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The processes of workers. */
class WorkerCommandTest {
    /** The worker is stuck in this document, as nobody reads its text. */
    @Test
    @Tag("slow")
    void aBusyWorkerEndsWithItsServer(@TempDir Path own) throws Exception {
        Confinement confinement = SandboxTrial.OF_THIS_PROCESS.run();
        Process worker = WorkerCommand.start(WorkerSettings.of(own), confinement, own, false);
        try {
            try (var out = new DataOutputStream(worker.getOutputStream())) {
                new DocumentHead("a.txt", "text/plain", true).writeTo(out);
                out.writeInt(DocumentHead.CHUNK_MAX);
                out.writeBytes("abc ".repeat(DocumentHead.CHUNK_MAX / 4));
                out.writeInt(0);
            }
            assertEquals(Optional.of(WorkerExit.ORPHAN), WorkerExit.of(worker.waitFor()));
        } finally {
            worker.destroyForcibly();
        }
    }

    @Test
    void findsClassesFromAnotherDirectory() {
        String here = Path.of("").toAbsolutePath().toString();
        assertEquals(
                String.join(File.pathSeparator, here + "/lib/a.jar", "/lib/b.jar", here),
                WorkerCommand.absolute(
                        String.join(File.pathSeparator, "lib/a.jar", "/lib/b.jar", "")));
    }
}
