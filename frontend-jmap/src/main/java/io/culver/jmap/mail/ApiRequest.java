package io.culver.jmap.mail;

import io.culver.imap.store.AccountEmails;
import io.culver.imap.store.UserServices;
import io.culver.jmap.core.CallChain;
import io.culver.jmap.core.Given;
import io.culver.jmap.core.JmapLimits;
import io.culver.jmap.core.MethodError;
import io.culver.jmap.core.RequestRooms;
import io.culver.jmap.login.SharedLogin;
import io.culver.jmap.message.Blobs;
import io.culver.model.AccountId;
import io.culver.model.sieve.ScriptLanguage;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** One request of a user, with the accounts that its calls have used. For one thread. */
public final class ApiRequest {
    /**
     * What all requests of a front end share.
     *
     * @param messageOctets of the largest message, and of the largest upload
     */
    public record Server(
            long messageOctets, Clock clock, RandomGenerator random, ScriptLanguage sieve) {}

    private final Server server;
    private final SharedLogin login;
    private final RequestRooms.Room room;
    private final Blobs blobs;
    private final GuestSubscriptions subscriptions;
    private final CallChain chain = new CallChain();
    private final Map<String, AccountEmails> used = new HashMap<>();

    /** Kept, as the offers can change in the middle of a call. */
    private final Map<String, AccountId> sending = new HashMap<>();

    public ApiRequest(Server server, SharedLogin login, RequestRooms.Room room) {
        this.server = server;
        this.login = login;
        this.room = room;
        subscriptions = new GuestSubscriptions(login.own());
        blobs = new Blobs(user(), JmapLimits.BLOB_READS * server.messageOctets);
    }

    public Server server() {
        return server;
    }

    public SharedLogin login() {
        return login;
    }

    public UserServices user() {
        return login.own().emails().user();
    }

    public CallChain chain() {
        return chain;
    }

    RequestRooms.Room room() {
        return room;
    }

    GuestSubscriptions subscriptions() {
        return subscriptions;
    }

    public Blobs blobs() {
        return blobs;
    }

    public Instant now() {
        return server.clock.instant().truncatedTo(ChronoUnit.SECONDS);
    }

    AccountEmails account(Given id, String error) {
        return used.computeIfAbsent(
                id.text(),
                it ->
                        Optional.ofNullable(login.accounts().get(it))
                                .orElseThrow(() ->
                                        new MethodError(error, "The session has no such account"))
                                .emails());
    }

    public MailCall call(Given arguments) {
        return new MailCall(
                arguments, account(arguments.get("accountId"), "accountNotFound"), this);
    }

    /** For a capability that shared accounts lack. */
    public MailCall ownCall(Given arguments) {
        MailCall call = call(arguments);
        if (!arguments.get("accountId").text().equals(SharedLogin.idOf(login.own()))) {
            throw new MethodError(
                    "accountNotSupportedByMethod", "Only the user's own account has this type");
        }
        return call;
    }

    /** For the capability for submission, which a shared account has for its delegates. */
    public MailCall sendingCall(Given arguments) {
        return sendingAccount(arguments).equals(login.own().id())
                ? ownCall(arguments)
                : call(arguments);
    }

    /** The account of a {@link #sendingCall}. */
    public AccountId sendingAccount(Given arguments) {
        return sending.computeIfAbsent(
                arguments.get("accountId").text(),
                id -> login.sendsFor(id).orElse(login.own().id()));
    }
}
