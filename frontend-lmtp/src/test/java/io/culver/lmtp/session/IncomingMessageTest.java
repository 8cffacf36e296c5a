package io.culver.lmtp.session;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.file.FailedWrites;
import io.culver.file.PrivateFiles;
import io.culver.file.TemporaryDirectory;
import io.culver.lmtp.limits.LmtpLimits;
import io.culver.lmtp.protocol.RefusedException;
import io.culver.model.DataSize;
import io.culver.model.Network;
import io.culver.runtime.memory.TransferMemory;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A message can be read in pieces and as a stream, whether or not a part of it is in a file. */
class IncomingMessageTest {
    /** Has room for two messages that are arriving. */
    private final TransferMemory memory =
            new TransferMemory(new DataSize(4L * LmtpLimits.IN_MEMORY), new DataSize(0), () -> 0);

    private IncomingMessage begin(Path directory) {
        return new IncomingMessage(
                new TemporaryDirectory(directory, () -> false),
                new FailedWrites(),
                memory,
                Network.ofClient(InetAddress.getLoopbackAddress()),
                DataSize.ofMebibytes(1));
    }

    @Test
    void theLongestSilentIsRefusedForATimeIfTheMemoryIsFull(@TempDir Path directory) {
        byte[] octets = new byte[LmtpLimits.IN_MEMORY];
        try (var silent = begin(directory);
                var half = begin(directory);
                var late = begin(directory)) {
            half.write(octets, octets.length / 4);
            silent.write(octets, octets.length);
            half.write(octets, octets.length / 4);
            late.write(octets, octets.length / 2);
            late.write(octets, 1);

            assertEquals(452, assertThrows(RefusedException.class, silent::end).reply().code());
            half.write(octets, octets.length / 2);
            half.end();
            assertEquals(octets.length, half.beginning().length);
        }
        assertEquals(0, memory.used());
    }

    @Test
    void keepsItsMemoryOnceItHasArrived(@TempDir Path directory) {
        byte[] octets = new byte[LmtpLimits.IN_MEMORY];
        try (var first = begin(directory);
                var second = begin(directory);
                var late = begin(directory)) {
            for (IncomingMessage whole : List.of(first, second)) {
                whole.write(octets, octets.length);
                whole.end();
            }
            late.write(octets, octets.length);

            assertEquals(452, assertThrows(RefusedException.class, late::end).reply().code());
            assertEquals(2L * octets.length, memory.used());
        }
    }

    @ParameterizedTest
    @ValueSource(
            ints = {0, 1, LmtpLimits.IN_MEMORY, LmtpLimits.IN_MEMORY + 1, 3 * LmtpLimits.IN_MEMORY})
    void canBeReadTwice(int size, @TempDir Path directory) throws IOException {
        byte[] octets = new byte[size];
        new Random(size).nextBytes(octets);
        var directories = PrivateFiles.createDirectories(directory.resolve("incoming"));
        try (var message = begin(directories)) {
            message.write(octets, size);
            message.end();

            var pieces = new ByteArrayOutputStream();
            message.read(pieces::writeBytes);
            assertArrayEquals(octets, pieces.toByteArray());
            assertArrayEquals(octets, message.open().readAllBytes());
            assertArrayEquals(octets, message.open().readAllBytes());
        }
    }
}
