package io.culver.imap.protocol;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.imap.admission.ClientAddress;
import io.culver.imap.admission.UserConnection;
import io.culver.imap.store.Account;
import io.culver.imap.store.IndexWait;
import io.culver.model.NameForm;
import io.culver.model.Progress;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state of one IMAP session: login, selected mailbox, enabled features, TLS and compression.
 * Not thread-safe: a session handles one input at a time.
 */
public final class Session {

    private final Grammar grammar;
    private final Peer peer;
    private final boolean offersStartTls;
    private final boolean allowsUnencryptedLogin;
    private boolean isEncrypted;
    private boolean isCompressed;
    private boolean hasHadLogin;
    private boolean hasIgnoredClient;
    private int failedLogins;
    private String clientId = "";
    private LoginState login = new LoginState(this);

    /**
     * The state that belongs to one login. {@link #reset} replaces it as a whole, so that nothing
     * that an extension keeps here outlives the login. RFC 8437 §4.1
     */
    private static final class LoginState {
        private final Set<Enableable> enabled = new HashSet<>();
        private final ResponseOptions responseOptions = new ResponseOptions();
        private Optional<NameForm> names = Optional.empty();
        private UserConnection connection = UserConnection.UNLIMITED;
        private Runnable onLogout = () -> {};
        private NotificationPolicy notifications = NotificationPolicy.WITH_COMMANDS;
        private State state;
        private @Nullable Object attachment;
        private boolean isCommandFree;

        private LoginState(Session session) {
            this.state = new State.NotAuthenticated(session);
        }
    }

    /**
     * @param isEncrypted whether the connection began with TLS
     * @param offersStartTls whether there is a certificate for STARTTLS
     * @param allowsUnencryptedLogin whether passwords are accepted without TLS; for tests on one
     *     machine only
     */
    public Session(
            Grammar grammar,
            Peer peer,
            boolean isEncrypted,
            boolean offersStartTls,
            boolean allowsUnencryptedLogin) {
        this.grammar = grammar;
        this.peer = peer;
        this.isEncrypted = isEncrypted;
        this.offersStartTls = offersStartTls;
        this.allowsUnencryptedLogin = allowsUnencryptedLogin;
    }

    public Grammar grammar() {
        return grammar;
    }

    public MessageLimit messageLimit() {
        return grammar.messageLimit();
    }

    /** Waits for a long read of the store, which may be cancelled if the client disconnects. */
    public <T> T awaitRead(Responder out, Function<Progress, T> read) {
        return grammar.longCalls().awaitRead(out, read);
    }

    /** Waits for a long call to the store. */
    @CanIgnoreReturnValue
    public <T> T await(Responder out, Supplier<T> call) {
        return grammar.longCalls().await(out, _ -> call.get());
    }

    /** Waits for a long call to the store that has no result. */
    public void await(Responder out, Runnable call) {
        await(
                out,
                () -> {
                    call.run();
                    return this;
                });
    }

    /** Waits for a long call to the store that reports its progress. */
    public <T> T await(Responder out, Function<Progress, T> call) {
        return grammar.longCalls().await(out, call);
    }

    public Peer peer() {
        return peer;
    }

    /** The client's address. */
    public InetAddress client() {
        return peer.address().getAddress();
    }

    /**
     * Whether the peer may name the client that it serves. UNAUTHENTICATE does not allow that
     * again: after the login, a proxy passes on its client's commands.
     */
    public boolean mayNameClient() {
        return !hasHadLogin && peer.source().filter(ClientAddress::mayBeNamed).isPresent();
    }

    /** Whether a user has logged in on this connection, even if they have logged out since. */
    boolean hasHadLogin() {
        return hasHadLogin;
    }

    /** Records that a named client was ignored; returns false if that has happened before. */
    boolean ignoreClient() {
        boolean isFirst = !hasIgnoredClient;
        hasIgnoredClient = true;
        return isFirst;
    }

    public State state() {
        return login.state;
    }

    /** Changes the state of the session. RFC 9051 §3 */
    public void enter(State next) {
        login.state = next;
    }

    /**
     * Logs a user in.
     *
     * @param connection counts against the user's limits until the session is reset or ends
     * @param onLogout runs when the session is reset or ends
     */
    public void logIn(Account account, UserConnection connection, Runnable onLogout) {
        hasHadLogin = true;
        login.connection = connection;
        login.onLogout = onLogout;
        enter(new State.Authenticated(this, account));
    }

    /** Logs out. */
    public void end() {
        reset();
        enter(new State.LoggedOut());
    }

    /** Returns to the state before login, and ends compression, but not TLS. RFC 8437 §3 */
    public void reset() {
        login.onLogout.run();
        login.connection.end();
        login = new LoginState(this);
        isCompressed = false;
    }

    public UserConnection connection() {
        return login.connection;
    }

    /** Counts a command; returns how long the next command must wait. */
    public Duration countCommand() {
        boolean isFree = login.isCommandFree;
        login.isCommandFree = false;
        return isFree ? Duration.ZERO : login.connection.countCommand();
    }

    /** The current command does not count against the user's rate. */
    public void exemptCommand() {
        login.isCommandFree = true;
    }

    /** Keeps the state of another protocol than IMAP, until the session is reset. */
    public void attach(@Nullable Object state) {
        login.attachment = state;
    }

    /** What was attached last, if it is of this type. */
    public <T> Optional<T> attached(Class<T> type) {
        return Optional.ofNullable(login.attachment).filter(type::isInstance).map(type::cast);
    }

    /** Counts octets sent to the user, as {@link UserConnection#countSent}. */
    public void countSent(long octets) {
        login.connection.countSent(octets);
    }

    /**
     * Runs a search within the user's limits, as {@link UserConnection#search}, and waits for its
     * index.
     */
    public <T> T search(Supplier<T> search) {
        return IndexWait.of(() -> login.connection.search(search), search);
    }

    public boolean isLoggedIn() {
        return state() instanceof State.LoggedIn;
    }

    /** Whether STARTTLS is possible in the current state. RFC 9051 §6.2.1 */
    public boolean canStartTls() {
        return offersStartTls && !isEncrypted && !isLoggedIn();
    }

    /** Whether the client may send a password in the current state. RFC 9051 §6.2.3 */
    public boolean canLogIn() {
        return !isLoggedIn() && (isEncrypted || allowsUnencryptedLogin);
    }

    /** Counts a failed login; returns the number of failed logins so far. */
    public int countFailedLogin() {
        return ++failedLogins;
    }

    /** Records the client's name for itself; returns false if one is already recorded. */
    public boolean identify(String client) {
        boolean isFirst = clientId.isEmpty();
        clientId = isFirst ? client : clientId;
        return isFirst;
    }

    /** The client's name for itself, safe for logs; empty if unknown. */
    public String clientId() {
        return clientId;
    }

    /** Records that TLS has begun, and returns to the state before login. RFC 9051 §6.2.1 */
    public void startTls() {
        isEncrypted = true;
        reset();
    }

    /** Records that compression begins; returns false if it is already active. RFC 4978 §3 */
    public boolean startCompression() {
        boolean isNew = !isCompressed;
        isCompressed = true;
        return isNew;
    }

    public boolean isCompressed() {
        return isCompressed;
    }

    /** Enables a feature; returns false if it is already enabled. */
    public boolean enable(Enableable feature) {
        feature.effect().accept(login.responseOptions);
        return login.enabled.add(feature);
    }

    public ResponseOptions responseOptions() {
        return login.responseOptions;
    }

    public NotificationPolicy notifications() {
        return login.notifications;
    }

    public void setNotifications(NotificationPolicy policy) {
        login.notifications = policy;
    }

    /**
     * Includes mod-sequences in responses from here on. If that is new and a mailbox is selected,
     * sends its HIGHESTMODSEQ. RFC 7162 §3.1
     */
    public void enableModSeqs(Responder out) {
        if (login.responseOptions.enableModSeqs() && state() instanceof State.Selected selected) {
            out.send(Status.ok(new HighestModSeq(selected.view().sync()::highest), "Highest"));
        }
    }

    public boolean isEnabled(Enableable feature) {
        return login.enabled.contains(feature);
    }

    /** The form of mailbox names: the server's, until the user's is known. */
    public NameForm names() {
        return login.names.orElse(grammar.names());
    }

    /** Sets the form of mailbox names until the session is reset. */
    public void setNames(NameForm names) {
        login.names = names.equals(grammar.names()) ? Optional.empty() : Optional.of(names);
    }

    /** Whether the session uses IMAP4rev2, instead of IMAP4rev1. RFC 9051 §A */
    public boolean isRev2() {
        return isEnabled(Enableable.IMAP4REV2);
    }

    /** Whether quoted strings and mailbox names are UTF-8. RFC 9051 §5.1, RFC 6855 §3 */
    public boolean isUtf8() {
        return isRev2() || isEnabled(Enableable.UTF8_ACCEPT) || grammar.dialect().isUtf8();
    }
}
