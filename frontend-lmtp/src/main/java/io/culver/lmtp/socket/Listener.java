package io.culver.lmtp.socket;

import io.culver.file.FileHandles;
import io.culver.file.HandleShare;
import io.culver.lmtp.limits.QuestionLimits;
import io.culver.model.BindFailure;
import io.culver.runtime.Waits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts connections, and serves each on a thread of its own. */
public final class Listener implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Listener.class);

    private final HandleShare handles = FileHandles.OF_THIS_PROCESS.questions();
    private final String name;
    private final Protocol protocol;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
    private final List<ServerSocketChannel> listening = new CopyOnWriteArrayList<>();

    /** Serves a connection until it ends. */
    @FunctionalInterface
    public interface Protocol {
        void serve(Connection connection) throws IOException;
    }

    /**
     * @param name of the server, for the log
     */
    public Listener(String name, Protocol protocol) {
        this.name = name;
        this.protocol = protocol;
    }

    /**
     * Listens on an address; port 0 stands for any free port.
     *
     * @return the address with its port
     * @throws UncheckedIOException if that is not possible
     */
    public InetSocketAddress listen(InetSocketAddress address) {
        try {
            return (InetSocketAddress) bind(ServerSocketChannel.open(), address);
        } catch (IOException e) {
            throw new UncheckedIOException(BindFailure.text(address, e), e);
        }
    }

    /**
     * Listens on a Unix socket, and replaces one that an earlier process left. Users who can enter
     * its directory can connect.
     *
     * @throws UncheckedIOException if that is not possible
     */
    public void listen(Path socket) {
        try {
            if (Files.exists(socket)
                    && Files.readAttributes(socket, BasicFileAttributes.class).isOther()) {
                Files.delete(socket);
            }
            var _ =
                    bind(
                            ServerSocketChannel.open(StandardProtocolFamily.UNIX),
                            UnixDomainSocketAddress.of(socket));
            Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString("rw-rw-rw-"));
        } catch (IOException e) {
            throw new UncheckedIOException(BindFailure.text(socket, e), e);
        }
    }

    private SocketAddress bind(ServerSocketChannel server, SocketAddress address)
            throws IOException {
        listening.add(server);
        server.bind(address, QuestionLimits.CONNECTIONS);
        threads.execute(() -> acceptAll(server));
        return server.getLocalAddress();
    }

    private void acceptAll(ServerSocketChannel server) {
        while (true) {
            try {
                admit(server.accept());
            } catch (ClosedChannelException stopped) {
                return;
            } catch (IOException e) {
                log.atWarn()
                        .addKeyValue("server", name)
                        .addKeyValue("reason", e.getMessage())
                        .log("Connection of an MTA not accepted; the MTA tries again");
                Waits.pause(QuestionLimits.ACCEPT_PAUSE);
            }
        }
    }

    private void admit(SocketChannel channel) {
        var connection = new Connection(channel);
        if (connections.size() >= QuestionLimits.CONNECTIONS || !handles.tryTake()) {
            log.atWarn()
                    .addKeyValue("server", name)
                    .log("Too many connections of MTAs; further ones are closed");
            connection.close();
            return;
        }
        connections.add(connection);
        try {
            threads.execute(() -> serve(channel, connection));
        } catch (RejectedExecutionException stopping) {
            connection.reset();
            handles.release();
        }
    }

    private void serve(SocketChannel channel, Connection connection) {
        try {
            if (channel.getLocalAddress() instanceof InetSocketAddress) {
                channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
                channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
            }
            protocol.serve(connection);
        } catch (IOException e) {
            log.atDebug()
                    .addKeyValue("server", name)
                    .addKeyValue("reason", e.getMessage())
                    .log("Connection of an MTA ended");
        } finally {
            connections.remove(connection);
            connection.close();
            handles.release();
        }
    }

    /** The number of open connections. */
    public int connections() {
        return connections.size();
    }

    /** Stops at once: MTAs take a lost connection for a temporary failure. */
    @Override
    public void close() {
        for (ServerSocketChannel server : listening) {
            try {
                server.close();
            } catch (IOException failed) {
                // The socket is released nevertheless.
            }
        }
        connections.forEach(Connection::reset);
        threads.shutdownNow();
        Waits.within(QuestionLimits.STOP, threads::awaitTermination);
    }
}
