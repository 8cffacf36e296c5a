package io.culver.http.netty;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.http.web.Response;
import io.culver.runtime.memory.TransferClient;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class ResponsePipeTest {
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final CountDownLatch ended = new CountDownLatch(1);

    private static void writeWithoutEnd(OutputStream out) {
        try {
            while (true) {
                out.write('a');
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** As after HEAD, when the connection may already carry the next response. */
    @Test
    void aBodyThatTheServerDropsLeavesTheConnectionOpen() throws InterruptedException {
        new ResponsePipe(
                        new Response.Streamed(ResponsePipeTest::writeWithoutEnd, ended::countDown),
                        channel,
                        TransferClient.current())
                .close();
        ended.await();

        assertTrue(channel.isOpen());
    }
}
