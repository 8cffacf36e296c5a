package io.culver.transfer.migration;

import io.culver.model.UidSet;
import jakarta.mail.Quota;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.eclipse.angus.mail.iap.BadCommandException;
import org.eclipse.angus.mail.iap.CommandFailedException;
import org.eclipse.angus.mail.iap.ProtocolException;
import org.eclipse.angus.mail.iap.Response;
import org.eclipse.angus.mail.imap.ACL;
import org.eclipse.angus.mail.imap.protocol.IMAPProtocol;
import org.eclipse.angus.mail.imap.protocol.IMAPResponse;
import org.eclipse.angus.mail.imap.protocol.ListInfo;
import org.eclipse.angus.mail.imap.protocol.Namespaces;
import org.eclipse.angus.mail.imap.protocol.Status;
import org.eclipse.angus.mail.util.MailLogger;
import org.eclipse.angus.mail.util.SocketConnectException;

/**
 * An authenticated connection to the other server. It changes nothing there: it uses EXAMINE and
 * BODY.PEEK.
 *
 * <p>Built on the protocol layer of Angus Mail. The folders and messages of its public API are not
 * used, because they keep everything that they have read in memory.
 */
final class RemoteConnection implements AutoCloseable {
    private static final String PREFIX = "mail.imap";
    private static final Duration CONNECT = Duration.ofSeconds(30);

    /** Read timeout: a server may need minutes to open a large mailbox. */
    private static final Duration SILENCE = Duration.ofMinutes(5);

    /** Tag and status of a response, before its text. */
    private static final Pattern STATUS = Pattern.compile("^\\S+ (NO|BAD|BYE) ");

    /** Response codes of temporary failures. RFC 5530 §3, RFC 9051 §7.1 */
    private static final Pattern TEMPORARY =
            Pattern.compile("\\[(UNAVAILABLE|INUSE|LIMIT|SERVERBUG)]");

    private final Wire wire;
    private String examined = "";
    private long uidValidity;

    private RemoteConnection(Wire wire) {
        this.wire = wire;
    }

    /**
     * @throws ServerRefusedException if the login fails, or TLS is not possible
     * @throws IOException if the connection fails; a retry may succeed
     */
    static RemoteConnection open(RemoteServer server, RemoteLogin login) throws IOException {
        var properties = new Properties();
        properties.setProperty(PREFIX + ".connectiontimeout", millis(CONNECT));
        properties.setProperty(PREFIX + ".timeout", millis(SILENCE));
        server.addTls(properties, PREFIX);
        var _ = server.address();
        var connection = new RemoteConnection(connect(server, properties));
        try {
            server.require(connection.wire.getInetAddress()); // it has resolved the name again
            connection.secure(server);
            connection.authenticate(login);
            return connection;
        } catch (IOException | RuntimeException e) {
            connection.wire.disconnect();
            throw e;
        }
    }

    private static Wire connect(RemoteServer server, Properties properties) throws IOException {
        try {
            return new Wire(server, properties);
        } catch (SSLException e) {
            throw server.noTrust(e);
        } catch (SocketConnectException e) {
            throw new IOException(String.valueOf(e.getException().getMessage()), e);
        } catch (ProtocolException e) {
            throw failure(e);
        }
    }

    private void secure(RemoteServer server) throws IOException {
        if (server.security() != RemoteServer.Security.STARTTLS) {
            return;
        }
        if (!wire.hasCapability("STARTTLS")) {
            throw new ServerRefusedException("the server has no STARTTLS");
        }
        try {
            wire.startTLS();
            wire.capability(); // those sent before TLS could be forged: RFC 9051 §6.2.1
        } catch (ProtocolException e) {
            throw e.getCause() instanceof SSLException reason ? server.noTrust(reason) : failure(e);
        }
    }

    private void authenticate(RemoteLogin login) throws IOException {
        if (wire.isAuthenticated()) {
            return; // by PREAUTH: RFC 9051 §7.1.4
        }
        String password = new String(login.password().reveal(), StandardCharsets.UTF_8);
        boolean hasPlain = wire.hasCapability("AUTH=PLAIN");
        if (!hasPlain && login.master().isPresent()) {
            throw new ServerRefusedException(
                    "the server has no AUTH=PLAIN, which a master user needs");
        }
        if (!hasPlain && wire.hasCapability("LOGINDISABLED")) {
            throw new ServerRefusedException(
                    "the server allows no login by password on this connection");
        }
        run(() -> {
            if (!hasPlain) {
                wire.login(octets(login.user()), octets(password));
            } else if (login.master().isPresent()) {
                wire.authplain(login.user(), login.master().get(), password);
            } else {
                wire.authplain("", login.user(), password);
            }
            wire.capability(); // some servers announce more after the login
        });
    }

    /** Angus Mail sends the lowest eight bits of each character of LOGIN's arguments. */
    private static String octets(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    /** Sends a command like LIST, and returns its responses. */
    List<ListInfo> list(String command) throws IOException {
        List<ListInfo> names = new ArrayList<>();
        String key = command.substring(0, command.indexOf(' '));
        each(
                command,
                response -> {
                    if (response.keyEquals(key)) {
                        names.add(new ListInfo(response));
                    }
                });
        return names;
    }

    boolean hasCapability(String name) {
        return wire.hasCapability(name);
    }

    Namespaces namespaces() throws IOException {
        return call(wire::namespace);
    }

    /** With HIGHESTMODSEQ, if the server has mod-sequences. */
    Status status(String name) throws IOException {
        String items = "MESSAGES UIDNEXT UIDVALIDITY" + (hasModSeqs() ? " HIGHESTMODSEQ" : "");
        return call(() -> Optional.ofNullable(wire.status(name, items.split(" "))))
                .orElseThrow(() -> new ServerRefusedException("it reports no status"));
    }

    boolean hasModSeqs() {
        return hasCapability("CONDSTORE") || hasCapability("QRESYNC");
    }

    /**
     * Whether it is known to add up the entries of an access list: Cyrus and Culver do. Each lists
     * its rights in an order of its own.
     */
    boolean addsUpRights() {
        return hasCapability("RIGHTS=kxte") || hasCapability("RIGHTS=kxten");
    }

    /** The rights of each identifier; none if the server has no ACL. */
    List<ACL> acl(String name) throws IOException {
        return hasCapability("ACL") ? List.of(call(() -> wire.getACL(name))) : List.of();
    }

    /** The limits of the quota roots of INBOX, for a server with QUOTA. */
    List<Quota.Resource> limits() throws IOException {
        return Stream.of(call(() -> wire.getQuotaRoot("INBOX")))
                .filter(it -> it.resources != null)
                .flatMap(it -> Stream.of(it.resources))
                .toList();
    }

    /** Opens a folder read-only, unless it is open, and returns its UIDVALIDITY. */
    long examine(String name) throws IOException {
        if (!name.equals(examined)) {
            examined = "";
            uidValidity = call(() -> wire.examine(name)).uidvalidity;
            examined = name;
        }
        return uidValidity;
    }

    /**
     * Fetches messages of the open folder, and passes on each as soon as it arrives.
     *
     * @param invalidFlags gets the flags that cannot be stored here
     */
    void fetch(UidSet uids, String items, MessageConsumer consumer, Consumer<String> invalidFlags)
            throws IOException {
        each(
                "UID FETCH " + uids + " " + items,
                response -> {
                    if (response.keyEquals("FETCH")) {
                        Optional<RemoteMessage> message = read(response, invalidFlags);
                        if (message.isPresent()) {
                            consumer.accept(message.get());
                        }
                    }
                });
    }

    private static Optional<RemoteMessage> read(
            IMAPResponse response, Consumer<String> invalidFlags) throws IOException {
        try {
            return RemoteMessage.read(response, invalidFlags);
        } catch (IndexOutOfBoundsException e) {
            throw new IOException("the server sent an incomplete response", e);
        }
    }

    /** Sends a command, and passes on each untagged response as soon as it arrives. */
    private void each(String command, ResponseConsumer consumer) throws IOException {
        try {
            String tag = wire.writeCommand(command, null);
            Response response = next();
            while (!tag.equals(response.getTag())) {
                if (response.isBYE()) {
                    throw new IOException(
                            "the server closed the connection: " + text(response.toString()));
                }
                if (response instanceof IMAPResponse untagged) {
                    consumer.accept(untagged);
                }
                response = next();
            }
            wire.handleResult(response);
        } catch (ProtocolException e) {
            throw failure(e);
        }
    }

    /** Catches OutOfMemoryError, too: a broken server can announce a literal of any size. */
    private Response next() throws IOException, ProtocolException {
        try {
            return wire.readResponse();
        } catch (OutOfMemoryError | RuntimeException e) {
            throw new IOException("the server sent an invalid or too large response", e);
        }
    }

    private static void run(Exchange exchange) throws IOException {
        try {
            exchange.run();
        } catch (ProtocolException e) {
            throw failure(e);
        }
    }

    private static <T> T call(Query<T> query) throws IOException {
        try {
            return query.run();
        } catch (ProtocolException e) {
            throw failure(e);
        }
    }

    private static IOException failure(ProtocolException e) {
        String text = text(String.valueOf(e.getMessage()));
        boolean isRefusal = e instanceof CommandFailedException || e instanceof BadCommandException;
        return isRefusal && !TEMPORARY.matcher(text.toUpperCase(Locale.ROOT)).find()
                ? new ServerRefusedException(text)
                : new IOException(text, e);
    }

    private static String text(String response) {
        return STATUS.matcher(response).replaceFirst("");
    }

    private static String millis(Duration duration) {
        return Long.toString(duration.toMillis());
    }

    /** Closes the connection without a LOGOUT, even in the middle of a response. */
    void drop() {
        wire.disconnect();
    }

    @Override
    public void close() {
        try {
            wire.logout();
        } catch (ProtocolException _) {
            // The connection is closed either way.
        }
    }

    /** Handles one message. It may block: the other server then waits. */
    interface MessageConsumer {
        void accept(RemoteMessage message) throws IOException;
    }

    private interface ResponseConsumer {
        void accept(IMAPResponse response) throws IOException, ProtocolException;
    }

    private interface Query<T> {
        T run() throws ProtocolException;
    }

    private interface Exchange {
        void run() throws ProtocolException;
    }

    /** Angus Mail's protocol layer, without its parser of FETCH responses. */
    private static final class Wire extends IMAPProtocol {
        Wire(RemoteServer server, Properties properties) throws IOException, ProtocolException {
            super(
                    "imap",
                    server.host(),
                    server.port(),
                    properties,
                    server.security() == RemoteServer.Security.TLS,
                    new MailLogger(RemoteConnection.class, "imap", false, System.err));
        }

        @Override
        public Response readResponse() throws IOException, ProtocolException {
            return new IMAPResponse(this);
        }
    }
}
