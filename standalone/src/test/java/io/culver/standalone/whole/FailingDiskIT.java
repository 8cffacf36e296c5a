package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.Commands;
import io.culver.testkit.disk.WriteErrors;
import io.culver.testkit.disk.WriteErrors.Call;
import io.culver.testkit.disk.WriteErrors.Errno;
import io.culver.testkit.disk.WriteErrors.Fault;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What operators and users see while a disk fails. {@link WriteErrorsIT} shows that no mail is
 * lost.
 */
class FailingDiskIT {
    private static final String MESSAGE = "Subject: a\r\n\r\nText\r\n";

    @Test
    void commandsNameTheErrorAndUsersLogIn(@TempDir Path folder)
            throws IOException, InterruptedException {
        WriteErrors disk = WriteErrors.prepare(folder);
        Path data = folder.resolve("data");
        try (var server = new TroubledServer(data, List.of(), List.of(), disk.environment())) {
            assertTrue(server.deliver(MESSAGE));

            disk.failAlways(new Fault("*/search/*", Call.CREATE, Errno.EMFILE));
            Commands.refuses(
                    "The search service cannot use its disk: Too many open files",
                    "search",
                    "rebuild",
                    CulverProcess.ACCOUNT,
                    "--data=" + data);

            disk.failAlways(new Fault("*/store/*", Call.WRITE, Errno.EDQUOT));
            assertFalse(server.append(MESSAGE.replace(": a", ": b"))); // with the very first login
            server.assertHasWhatItSaid();
            List<String> status = Commands.run(0, "cluster", "status", "--data=" + data);
            assertTrue(
                    status.contains(
                            "unwell store: cannot write (Disk quota exceeded); changes fail, and new mail waits"),
                    status::toString);
            disk.end();
        }
    }
}
