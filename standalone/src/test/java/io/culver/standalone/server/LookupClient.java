package io.culver.standalone.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;

/** Postfix' side of the socketmap and policy protocols. */
public final class LookupClient implements AutoCloseable {
    private final Socket socket;

    public LookupClient(InetSocketAddress server) throws IOException {
        socket = new Socket(server.getAddress(), server.getPort());
        socket.setSoTimeout(120_000);
    }

    void send(String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(UTF_8));
    }

    static String netstring(String text) {
        return text.getBytes(UTF_8).length + ":" + text + ",";
    }

    /** Looks a key up in a table. */
    public String find(String table, String key) throws IOException {
        send(netstring(table + " " + key));
        return reply();
    }

    /** The content of the next netstring. */
    String reply() throws IOException {
        InputStream in = socket.getInputStream();
        String text = new String(in.readNBytes(Integer.parseInt(upTo(":"))), UTF_8);
        assertEquals(',', in.read());
        return text;
    }

    /** The policy's response for a recipient. */
    public String policy(String recipient, String size) throws IOException {
        send(
                "request=smtpd_access_policy\nprotocol_state=RCPT\nrecipient="
                        + recipient
                        + "\nsize="
                        + size
                        + "\nstress=\n\n");
        return upTo("\n\n");
    }

    /** What comes before this text, or before the end of the connection. */
    String upTo(String end) throws IOException {
        var text = new StringBuilder();
        InputStream in = socket.getInputStream();
        for (int octet = in.read(); octet >= 0; octet = in.read()) {
            if (text.append((char) octet).toString().endsWith(end)) {
                return text.substring(0, text.length() - end.length());
            }
        }
        return text.toString();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
