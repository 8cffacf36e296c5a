package io.culver.http.netty;

import io.culver.http.web.Response;
import io.culver.model.Octets;
import io.culver.runtime.RequestContext;
import io.culver.runtime.Waits;
import io.culver.runtime.memory.TransferClient;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/** Passes what a writer writes to the server, which reads it as the client takes it. */
final class ResponsePipe extends InputStream {
    private static final Octets END = Octets.EMPTY;

    private final BlockingQueue<Octets> pieces = new ArrayBlockingQueue<>(2);
    private final Response.Streamed body;
    private final Channel channel;
    private final TransferClient client;
    private final ChannelFutureListener onClose = _ -> close();
    private final Thread writer;
    private ByteBuffer piece = ByteBuffer.allocate(0);
    private volatile boolean isOver;

    /**
     * @param client is closed when the writer has ended
     */
    ResponsePipe(Response.Streamed body, Channel channel, TransferClient client) {
        this.client = client;
        this.body = body;
        this.channel = channel;
        writer =
                Thread.ofVirtual()
                        .unstarted(RequestContext.carried(() -> client.serve(this::write)));
        writer.start();
        channel.closeFuture().addListener(onClose);
    }

    private void write() {
        try {
            body.writer()
                    .accept(
                            new OutputStream() {
                                @Override
                                public void write(int octet) throws IOException {
                                    write(new byte[] {(byte) octet}, 0, 1);
                                }

                                @Override
                                public void write(byte[] octets, int offset, int length)
                                        throws IOException {
                                    if (length > 0) {
                                        put(
                                                Octets.wrap(
                                                        Arrays.copyOfRange(
                                                                octets, offset, offset + length)));
                                    }
                                }
                            });
            put(END);
        } catch (IOException | RuntimeException _) {
            // After HEAD, the server drops the body, and the connection serves the next request.
            if (!isOver) {
                var _ = channel.close(); // so the client knows that the body is incomplete
            }
        } finally {
            client.close();
            body.end().run();
        }
    }

    private void put(Octets octets) throws IOException {
        client.count(octets.size());
        client.beginWait();
        try {
            Waits.until(
                    () -> pieces.put(octets),
                    () -> new InterruptedIOException("the client has gone"));
        } finally {
            client.endWait(); // a client that has lost its leases is being disconnected
        }
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] octets, int offset, int length) throws IOException {
        if (!piece.hasRemaining() && !isOver) {
            piece = Waits.take(pieces::take, InterruptedIOException::new).asReadOnlyBuffer();
        }
        if (!piece.hasRemaining()) {
            close();
            return -1;
        }
        int count = Math.min(length, piece.remaining());
        piece.get(octets, offset, count);
        return count;
    }

    /** Stops the writer, and wakes the reader. */
    @Override
    public void close() {
        isOver = true;
        channel.closeFuture().removeListener(onClose);
        writer.interrupt();
        var _ = pieces.offer(END);
    }
}
