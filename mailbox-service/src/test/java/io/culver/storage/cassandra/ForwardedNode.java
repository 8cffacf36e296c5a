package io.culver.storage.cassandra;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Makes a server available at another address, until it is closed with all its connections. */
final class ForwardedNode implements AutoCloseable {
    private final InetSocketAddress node;
    private final ServerSocket listener = new ServerSocket();
    private final Set<Socket> connections = ConcurrentHashMap.newKeySet();

    ForwardedNode(InetSocketAddress address, InetSocketAddress node) throws IOException {
        this.node = node;
        listener.bind(address);
        Thread.startVirtualThread(this::accept);
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                connections.add(client);
                Socket server = new Socket(node.getAddress(), node.getPort());
                connections.add(server);
                Thread.startVirtualThread(() -> forward(client, server));
                Thread.startVirtualThread(() -> forward(server, client));
            } catch (IOException _) {
                // This is closed.
            }
        }
        connections.forEach(ForwardedNode::close);
    }

    private static void forward(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException _) {
            // One side has closed; the other is closed, too.
        }
    }

    private static void close(Socket connection) {
        try {
            connection.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
