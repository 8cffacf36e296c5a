package io.culver.perf.day;

import io.culver.testkit.net.LmtpClient;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import javax.net.ssl.SSLException;

/** An LMTP connection. After a setback, it must be closed. RFC 2033 */
final class LmtpSession implements AutoCloseable {
    private static final String LHLO = "LHLO load.example.org\r\n";

    private final Socket socket;
    private final Endpoint server;
    private LmtpClient client;

    private LmtpSession(Socket socket, Endpoint server) throws IOException {
        this.socket = socket;
        this.server = server;
        this.client = new LmtpClient(socket);
    }

    /** Connects, greets and begins TLS. See {@link Addresses#open}. */
    static LmtpSession open(Addresses addresses, Trust trust, int turn) throws Setback {
        Addresses.Opened opened = addresses.open(turn);
        try {
            var session = new LmtpSession(opened.socket(), opened.server());
            session.greet(trust);
            return session;
        } catch (Setback e) {
            Addresses.close(opened.socket());
            throw e;
        } catch (SSLException e) {
            Addresses.close(opened.socket());
            throw Setback.refused("TLS with " + opened.server() + ": " + Setback.reason(e));
        } catch (IOException e) {
            Addresses.close(opened.socket());
            throw Setback.lost(opened.server(), e);
        }
    }

    private void greet(Trust trust) throws IOException, Setback {
        String greeting = client.reply();
        if (!greeting.startsWith("220")) {
            throw Setback.refused("greeting of " + server + ": " + greeting);
        }
        client.send(LHLO);
        expect("LHLO", "250");
        if (server.encryption() != Endpoint.Encryption.NONE) {
            client.send("STARTTLS\r\n");
            expect("STARTTLS", "220");
            client = new LmtpClient(trust.encrypt(socket, server));
            client.send(LHLO); // RFC 3207 §4.2
            expect("LHLO", "250");
        }
    }

    /** Sends a message with the commands at once. RFC 2920 §3.1 */
    void deliver(String recipient, byte[] message) throws Setback {
        try {
            client.send("MAIL FROM:<>\r\nRCPT TO:<" + recipient + ">\r\nDATA\r\n");
            expect("MAIL", "250");
            expect("RCPT", "250");
            expect("DATA", "354");
            check("DATA", "250", client.sendMessage(message));
        } catch (IOException e) {
            throw Setback.lost(server, e);
        }
    }

    private void expect(String command, String code) throws IOException, Setback {
        String reply = client.reply();
        while (reply.startsWith(code + "-")) {
            reply = client.reply();
        }
        check(command, code, reply);
    }

    private static void check(String command, String code, String reply)
            throws IOException, Setback {
        if (reply.equals(LmtpClient.CLOSED)) {
            throw new EOFException("the server has closed the connection");
        }
        if (reply.startsWith("421")) {
            throw Setback.bye(reply);
        }
        if (!reply.startsWith(code)) {
            throw Setback.refused(command + ": " + reply);
        }
    }

    @Override
    public void close() {
        Addresses.close(socket);
    }
}
