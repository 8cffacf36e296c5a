package io.culver.standalone.operator;

import io.culver.testkit.bucket.FakeS3;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A bucket that does not tell its time, so that a node with any clock uses it. The JDK's server
 * always sends a date, which this relay removes.
 */
public final class UndatedBucket implements AutoCloseable {
    private static final Pattern LENGTH = Pattern.compile("(?im)^content-length: (\\d+)");
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    private final FakeS3 bucket = new FakeS3();
    private final ServerSocket relay = new ServerSocket(0, 50, LOOPBACK);

    public UndatedBucket() throws IOException {
        Thread.startVirtualThread(this::accept);
    }

    public String endpoint() {
        return "http://127.0.0.1:" + relay.getLocalPort();
    }

    /** Ends the weeks in which a restored store, or one with a lower keep, deletes nothing. */
    void forgetOtherCopies() {
        var _ = bucket.objects().lose("culver-shared"::equals);
    }

    private void accept() {
        try {
            while (true) {
                Socket node = relay.accept();
                var server = new Socket(LOOPBACK, bucket.endpoint().getPort());
                Thread.startVirtualThread(() -> forwardRequests(node, server));
                Thread.startVirtualThread(() -> forwardResponses(server, node));
            }
        } catch (IOException _) {
            // The bucket is closed.
        }
    }

    private static void forwardRequests(Socket node, Socket server) {
        try (node;
                server) {
            server.setTcpNoDelay(true);
            node.getInputStream().transferTo(server.getOutputStream());
        } catch (IOException _) {
            // One side has closed the connection.
        }
    }

    private static void forwardResponses(Socket server, Socket node) {
        try (node;
                server) {
            node.setTcpNoDelay(true);
            var in = new DataInputStream(new BufferedInputStream(server.getInputStream()));
            while (true) {
                String head = readHead(in).replaceFirst("(?m)^Date: .*\r\n", "");
                node.getOutputStream().write(head.getBytes(StandardCharsets.ISO_8859_1));
                Matcher length = LENGTH.matcher(head);
                if (length.find()) {
                    node.getOutputStream().write(in.readNBytes(Integer.parseInt(length.group(1))));
                }
            }
        } catch (IOException _) {
            // One side has closed the connection.
        }
    }

    private static String readHead(DataInputStream in) throws IOException {
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
            head.append((char) in.readUnsignedByte());
        }
        return head.toString();
    }

    @Override
    public void close() {
        try (bucket) {
            relay.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
