package io.culver.accounts.source.ldap;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * Makes sockets whose TLS handshake is complete. The library would wait for ever for the handshake
 * of a server that hangs. It calls these methods because this factory has no unconnected sockets.
 */
final class HandshakingSockets extends SocketFactory {
    private final SSLContext trust;
    private final int milliseconds;

    /**
     * @param patience for the connection, and for each response of the handshake
     */
    HandshakingSockets(SSLContext trust, Duration patience) {
        this.trust = trust;
        milliseconds = Math.toIntExact(patience.toMillis());
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        var socket = (SSLSocket) trust.getSocketFactory().createSocket();
        try {
            socket.setSoTimeout(milliseconds);
            socket.connect(new InetSocketAddress(host, port), milliseconds);
            socket.startHandshake();
            return socket;
        } catch (IOException e) {
            if (!socket.isClosed()) {
                socket.setSoTimeout(1); // closing waits this long for the server, too
                socket.close();
            }
            throw e;
        }
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return createSocket(InetAddress.getAllByName(host)[0], port);
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) {
        throw new UnsupportedOperationException("no local address can be chosen");
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
        throw new UnsupportedOperationException("no local address can be chosen");
    }
}
