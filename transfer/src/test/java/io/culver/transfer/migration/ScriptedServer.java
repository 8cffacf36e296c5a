package io.culver.transfer.migration;

import io.culver.model.Secret;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/** An IMAP server that sends prepared answers, and needs a login only if it has one for LOGIN. */
final class ScriptedServer implements AutoCloseable {
    static final RemoteLogin LOGIN =
            new RemoteLogin("ada", Optional.empty(), Secret.of("correct horse"));

    private final ServerSocket listener;
    private final String capabilities;
    private final Map<String, String> answers;
    private volatile String lastLogin = "";

    /**
     * @param answers the responses before the final OK, by the first words of the commands; {@code
     *     \n} ends a line
     */
    ScriptedServer(String capabilities, Map<String, String> answers) throws IOException {
        this.capabilities = capabilities;
        this.answers = answers;
        this.listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::accept);
    }

    RemoteServer server() {
        return new RemoteServer(
                "127.0.0.1",
                listener.getLocalPort(),
                RemoteServer.Security.NONE,
                new RemoteServer.Trust.JavaAuthorities());
    }

    /** The last LOGIN command, with its literals. */
    String lastLogin() {
        return lastLogin;
    }

    RemoteConnection connect() throws IOException {
        return RemoteConnection.open(server(), LOGIN);
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                Thread.ofVirtual().start(() -> serve(client));
            }
        } catch (IOException _) {
            // The server was closed.
        }
    }

    private void serve(Socket client) {
        try (client;
                var in =
                        new BufferedReader(
                                new InputStreamReader(
                                        client.getInputStream(), StandardCharsets.UTF_8))) {
            OutputStream out = client.getOutputStream();
            String status = answers.containsKey("LOGIN") ? "OK" : "PREAUTH";
            write(out, "* " + status + " [CAPABILITY IMAP4rev1 " + capabilities + "] hello\n");
            String line;
            while ((line = in.readLine()) != null) {
                String tag = line.substring(0, line.indexOf(' '));
                String command = line.substring(tag.length() + 1);
                if (command.startsWith("LOGIN")) {
                    var login = new StringBuilder(command);
                    while (login.charAt(login.length() - 1) == '}') {
                        write(out, "+ go on\n");
                        login.append(in.readLine());
                    }
                    lastLogin = login.toString();
                }
                for (Map.Entry<String, String> answer : answers.entrySet()) {
                    if (command.startsWith(answer.getKey())) {
                        write(out, answer.getValue());
                    }
                }
                write(out, tag + " OK done\n");
            }
        } catch (IOException _) {
            // The client has disconnected.
        }
    }

    private static void write(OutputStream out, String text) throws IOException {
        out.write(text.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8));
        out.flush();
    }

    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
