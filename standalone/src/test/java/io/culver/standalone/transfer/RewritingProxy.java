package io.culver.standalone.transfer;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.function.UnaryOperator;

/** A TCP proxy that changes the lines of a server's responses, as a broken server would. */
final class RewritingProxy implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final InetSocketAddress server;
    private volatile UnaryOperator<String> rewriting = UnaryOperator.identity();

    RewritingProxy(InetSocketAddress server) throws IOException {
        this.server = server;
        Thread.ofVirtual().start(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    /** Applies this to each line from now on, which has its end. It may also wait, or act. */
    void rewrite(UnaryOperator<String> lines) {
        rewriting = lines;
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                Socket onward = new Socket(server.getAddress(), server.getPort());
                Thread.ofVirtual().start(() -> carry(client, onward, UnaryOperator.identity()));
                Thread.ofVirtual().start(() -> carry(onward, client, it -> rewriting.apply(it)));
            } catch (IOException _) {
                // The proxy is closed, or the server is gone.
            }
        }
    }

    private static void carry(Socket from, Socket to, UnaryOperator<String> lines) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            var in = new BufferedInputStream(from.getInputStream());
            var line = new StringBuilder();
            for (int octet = in.read(); octet >= 0; octet = in.read()) {
                line.append((char) octet);
                if (octet == '\n') {
                    to.getOutputStream()
                            .write(
                                    lines.apply(line.toString())
                                            .getBytes(StandardCharsets.ISO_8859_1));
                    line.setLength(0);
                }
            }
        } catch (IOException _) {
            // One side has closed; the other is closed, too.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
