package io.culver.standalone.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.grpc.Status;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Commands explain failures in one line. */
class ErrorTextTest {
    /** As in the middle of an upgrade. */
    @Test
    void saysThatTheServerDoesNotKnowACommand() {
        var unknown = Status.UNIMPLEMENTED.withDescription("Method not found: SetRetention");
        assertEquals(
                "the running Culver is an earlier version without this command: upgrade it",
                ErrorText.of(unknown.asRuntimeException()));
    }

    @Test
    void aFullDiskIsNothingUnexpected() {
        assertEquals(
                "No space left on device",
                ErrorText.of(new IOException("No space left on device")));
    }
}
