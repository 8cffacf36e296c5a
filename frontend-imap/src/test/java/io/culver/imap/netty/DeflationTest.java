package io.culver.imap.netty;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.concurrent.Semaphore;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import org.junit.jupiter.api.Test;

/** The memory of compressors is bounded, and a connection without it is still served. */
class DeflationTest {
    private static final String RESPONSE =
            "* 1 FETCH (FLAGS (\\Seen) UID 4711 RFC822.SIZE 1234 MODSEQ (5678))\r\n";

    private final Semaphore kept = new Semaphore(0);
    private final Deflation deflation = new Deflation(kept);

    @Test
    void keepsItsDictionaryOnlyWithAPermit() throws DataFormatException {
        try (var client = new Inflater(true)) {
            int alone = send(client);
            assertEquals(alone, send(client));

            kept.release();
            assertEquals(alone, send(client));
            assertTrue(send(client) < alone / 2);
            assertEquals(0, kept.availablePermits());
        }
        deflation.close();
        deflation.close();
        assertEquals(1, kept.availablePermits());
    }

    /** Checks that the client can read the response, and returns its compressed size. */
    private int send(Inflater client) throws DataFormatException {
        var plain = Unpooled.wrappedBuffer(RESPONSE.getBytes(US_ASCII));
        var deflated = deflation.deflate(plain, UnpooledByteBufAllocator.DEFAULT);
        byte[] sent = ByteBufUtil.getBytes(deflated);
        deflated.release();
        client.setInput(sent);
        byte[] read = new byte[RESPONSE.length() + 1];
        assertEquals(RESPONSE, new String(read, 0, client.inflate(read), US_ASCII));
        return sent.length;
    }
}
