package io.culver.standalone.server;

import io.culver.model.LoginName;
import io.culver.model.Octets;
import io.culver.model.Secret;
import io.culver.proto.log.AuditLine;
import io.culver.sample.MailGenerator;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.Settings;
import io.culver.storage.codec.SealingKey;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import org.apache.commons.io.file.PathUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads and compiles the classes of a new node before it accepts connections: a complete server
 * with an in-memory store handles a few messages. Otherwise the first users of the node would wait
 * for that.
 */
public final class WarmUp {
    private static final Logger log = LoggerFactory.getLogger(WarmUp.class);

    /** More rounds would gain little: the first takes as long as the next ten together. */
    private static final int ROUNDS = 3;

    private static final int MESSAGES = 5;
    private static final int CIPHER_ROUNDS = 10_000;
    private static final int CIPHER_OCTETS = 1024;

    private static final List<String> COMMANDS =
            List.of(
                    "LIST \"\" * RETURN (STATUS (MESSAGES UIDNEXT UNSEEN))",
                    "SELECT a (CONDSTORE)",
                    "FETCH 1:* (FLAGS INTERNALDATE ENVELOPE BODYSTRUCTURE BODY.PEEK[])",
                    "STORE 1:* +FLAGS (\\Flagged $Label)",
                    "SEARCH UNSEEN SUBJECT a TEXT e",
                    "SORT (DATE) UTF-8 ALL",
                    "THREAD REFERENCES UTF-8 ALL",
                    "COPY 1:* INBOX",
                    "MOVE 1 INBOX",
                    "STORE 1 +FLAGS (\\Deleted)",
                    "EXPUNGE",
                    "DELETE a");

    private WarmUp() {}

    /**
     * Takes some seconds. A failure is only logged, because the node can serve without a warm-up.
     */
    static void run() {
        try {
            Path data = Files.createTempDirectory("culver-warm-up-");
            try {
                serve(data, Map.of());
            } finally {
                PathUtils.deleteDirectory(data);
            }
        } catch (IOException | RuntimeException failure) {
            log.atWarn().setCause(failure).log("Warm-up failed; the first requests will be slow");
        }
    }

    /** The JVM uses the processor's instructions for AES only in code that it has compiled. */
    static void warmCipher() {
        var random = new SplittableRandom(ROUNDS);
        var key = new SealingKey(new byte[SealingKey.OCTETS]);
        byte[] value = new byte[CIPHER_OCTETS];
        for (int i = 0; i < CIPHER_ROUNDS; i++) {
            Octets sealed = key.seal(ByteBuffer.wrap(value), new byte[1], random);
            var _ = key.open(sealed, 0, sealed.size(), new byte[1]);
        }
    }

    /** Uses the account of a running server. */
    @FunctionalInterface
    public interface Use {
        void of(String account, CulverServer server, AdministrationClient administration)
                throws IOException;
    }

    /** As {@link #serve(Path, Map, Use)}, for a server that only IMAP clients use. */
    static void serve(Path data, Map<String, Object> others) throws IOException {
        serve(data, others, (_, _, _) -> {});
    }

    /**
     * Starts a server with these configuration keys besides those of a warm-up, and uses it.
     *
     * @param last runs before the server stops
     */
    public static void serve(Path data, Map<String, Object> others, Use last) throws IOException {
        String password = UUID.randomUUID().toString();
        try (var user = AuditLine.UnloggedUser.open();
                CulverServer server = start(data, others);
                AdministrationClient administration = server.administration().orElseThrow()) {
            administration.addAccount(new LoginName(user.name()), Secret.of(password));
            InetSocketAddress address = address(server);
            var mail = new MailGenerator(new SplittableRandom(ROUNDS));
            for (int i = 0; i < ROUNDS; i++) {
                use(address, user.name(), password, mail);
            }
            last.of(user.name(), server, administration);
        }
    }

    /** Starts a server with these configuration keys besides those of a warm-up. */
    static CulverServer start(Path data, Map<String, Object> others) throws IOException {
        Map<String, Object> keys = keys(data);
        keys.putAll(others);
        return CulverServer.start(Settings.of(keys));
    }

    /** Where the server speaks IMAP without TLS. */
    public static InetSocketAddress address(CulverServer server) {
        return server.frontend().orElseThrow().address().orElseThrow();
    }

    private static void use(
            InetSocketAddress server, String account, String password, MailGenerator mail)
            throws IOException {
        try (var session = ImapSession.logIn(server, account, password)) {
            session.command("CREATE a");
            for (int i = 0; i < MESSAGES; i++) {
                session.append("a", mail.next().octets());
            }
            for (String command : COMMANDS) {
                session.command(command);
            }
        }
    }

    private static Map<String, Object> keys(Path data) {
        Map<String, Object> keys = new HashMap<>();
        keys.put("culver.role", "all");
        keys.put("culver.store", "memory");
        keys.put("culver.data", data.toString());
        keys.put("culver.imap.port", 0);
        keys.put("culver.imap.insecure-plaintext-login", true);
        keys.put("culver.management.enabled", false);
        keys.put("culver.search.attachments", false); // would start processes of its own
        return keys;
    }
}
