package io.culver.standalone.kubernetes;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLContext;
import tools.jackson.databind.JsonNode;

/**
 * What {@code helm test} runs: delivers, reads and searches a message in an account that it then
 * erases.
 */
public final class FirstMail {
    private static final String TEXT = "Greetings from the harbour.";
    private static final int ATTEMPTS = 10;

    private FirstMail() {}

    /** The argument is the file of the certificate that mail programs see. */
    public static void main(String[] arguments)
            throws InterruptedException, GeneralSecurityException {
        try {
            run(KubernetesApi.ofThisPod(), KubernetesApi.trusting(Path.of(arguments[0])));
        } catch (IOException failure) {
            System.err.println("failed: " + failure);
            System.exit(1);
        }
    }

    private static void run(KubernetesApi api, SSLContext tls)
            throws IOException, InterruptedException {
        String pod = mailboxPod(api);
        String account = "helm-" + UUID.randomUUID() + "@test.invalid";
        // The password is made in the pod, as the API's audit log has the commands.
        String add =
                "p=$(head -c 18 /dev/urandom | base64); echo $p | culver account add "
                        + account
                        + " --password-file - >&2; echo $p";
        String password = api.exec(pod, add).strip();
        try {
            deliver(account);
            read(tls, account, password);
        } finally {
            System.out.print(api.exec(pod, "culver account delete --now " + account));
        }
    }

    private static String mailboxPod(KubernetesApi api) throws IOException, InterruptedException {
        for (JsonNode pod : pods(api).path("items")) {
            if (pod.at("/status/containerStatuses/0/ready").asBoolean()
                    && !pod.path("metadata").has("deletionTimestamp")) {
                return pod.at("/metadata/name").asString();
            }
        }
        throw new IOException("no mailbox pod is ready");
    }

    /** A network policy can take seconds to let a new pod through. */
    private static JsonNode pods(KubernetesApi api) throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                return api.find(
                                "pods?labelSelector=app.kubernetes.io/name%3Dculver,app.kubernetes.io/component%3Dmailbox")
                        .orElseThrow();
            } catch (IOException failure) {
                if (attempt == ATTEMPTS) {
                    throw failure;
                }
                LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
            }
        }
    }

    private static void deliver(String account) throws IOException {
        try (var socket = new Socket(InetAddress.getAllByName("lmtp")[0], 1024)) {
            var lmtp = Dialogue.over(socket, "[0-9]{3} .*");
            lmtp.expect("220 ");
            lmtp.say("LHLO test.invalid", "250 ");
            lmtp.say("MAIL FROM:<>", "250 ");
            lmtp.say("RCPT TO:<" + account + ">", "250 ");
            lmtp.say("DATA", "354 ");
            lmtp.say("Subject: Hello\r\n\r\n" + TEXT + "\r\n.", "250 ");
        }
        System.out.println("delivered by LMTP");
    }

    private static void read(SSLContext tls, String account, String password) throws IOException {
        try (Socket socket = tls.getSocketFactory().createSocket("imap", 993)) {
            var imap = Dialogue.over(socket, "a .*");
            imap.say("a LOGIN " + account + " " + password, "a OK");
            imap.say("a SELECT INBOX", "a OK");
            imap.say("a FETCH 1 BODY[]", TEXT);
            System.out.println("read by IMAP");
            // Only a search pod finds another form of a word.
            imap.say("a SEARCH FUZZY BODY harbours", "* SEARCH 1");
            System.out.println("found by a search");
        }
    }

    /**
     * A connection.
     *
     * @param last matches the last line of a response
     */
    private record Dialogue(BufferedReader in, OutputStream out, String last) {
        static Dialogue over(Socket socket, String last) throws IOException {
            socket.setSoTimeout((int) Duration.ofMinutes(1).toMillis());
            return new Dialogue(
                    new BufferedReader(
                            new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8)),
                    socket.getOutputStream(),
                    last);
        }

        void say(String command, String wanted) throws IOException {
            out.write((command + "\r\n").getBytes(StandardCharsets.UTF_8));
            expect(wanted);
        }

        /** Fails unless a line of the response begins so. */
        void expect(String wanted) throws IOException {
            List<String> lines = new ArrayList<>();
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                lines.add(line);
                if (line.matches(last)) {
                    break;
                }
            }
            if (lines.stream().noneMatch(it -> it.startsWith(wanted))) {
                throw new IOException("expected '" + wanted + "', but got " + lines);
            }
        }
    }
}
