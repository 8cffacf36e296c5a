package io.culver.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FailedWritesTest {
    /** After a failed write, Lucene's writer throws such an exception at each further call. */
    @Test
    void namesTheErrorOfADiskWithoutItsFile() {
        var cause = new FileSystemException("/data/_0.tmp", null, "Disk quota exceeded");
        MailException refusal =
                FailedWrites.refusalOfAny("It", new IllegalStateException("closed", cause));

        assertEquals(MailError.UNAVAILABLE, refusal.error());
        assertEquals("It cannot use its disk: Disk quota exceeded", refusal.getMessage());
    }

    @Test
    void findsAnErrorThatWasSuppressed() {
        IOException missing = new NoSuchFileException("/data/write.lock");
        missing.addSuppressed(new IOException("Too many open files"));

        assertTrue(FailedWrites.refusalOfAny("It", missing).has(Cause.FAILING_DISK));
    }

    @Test
    void takesNoOtherFailureForAPassingOne() {
        IOException missing = new NoSuchFileException("/data/a");
        assertEquals(MailError.CANNOT, FailedWrites.refusalOfAny("It", missing).error());
        assertEquals(
                Optional.empty(),
                FailedWrites.refusal("It", new IllegalStateException("Input/output error")));
    }
}
