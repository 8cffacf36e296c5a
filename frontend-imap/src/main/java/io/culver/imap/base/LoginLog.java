package io.culver.imap.base;

import io.culver.imap.protocol.Session;
import io.culver.imap.protocol.State;
import io.culver.model.Cause;
import io.culver.model.MailException;
import io.culver.proto.log.AuditLine;
import io.culver.proto.log.LogFacts;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Locale;

/** Logs and counts login attempts with their results, and logs the end of each login. */
final class LoginLog {

    private static final String CATEGORY = "authentication";
    private static final String TLS = "TLSv";

    private final MeterRegistry meters;

    LoginLog(MeterRegistry meters) {
        this.meters = meters;
    }

    /** The result of an attempt. Its name in lower case is the value of the metric's tag. */
    enum Result {
        OK("Login succeeded"),

        /** The credentials are wrong, or there were too many attempts. */
        FAILED("Login failed"),

        /** TLS is required, or the user has too many connections. */
        REFUSED("Login refused"),

        /** Any other error, such as an unavailable service. */
        UNAVAILABLE("Login unavailable"),

        /** The client disconnected or cancelled before it was logged in. */
        ABANDONED("Login abandoned");

        private final String message;

        Result(String message) {
            this.message = message;
        }
    }

    /**
     * Records the result of an attempt.
     *
     * @param user as the client sent it; empty if it sent none
     * @param reason why the attempt failed; empty if it succeeded
     */
    void ended(Session session, String mechanism, String user, Result result, String reason) {
        count(mechanism, result);
        AuditLine line = line(session, "login", result == Result.OK).reason(reason);
        String name = user;
        if (session.state() instanceof State.LoggedIn login) {
            line = line.with(LogFacts.ACCOUNT, login.account().id().toString());
            name = user.isEmpty() ? login.account().identity().user().value() : user;
        }
        line.with("mechanism", mechanism).with("user.name", name).log(result.message);
    }

    /** The same for a client of HTTP. */
    void ended(
            HttpLogins.Client client, String mechanism, String user, Result result, String reason) {
        count(mechanism, result);
        line(client, mechanism, user, result, reason).log(result.message);
    }

    /** Records that the store has refused the login of a client of HTTP. */
    void ended(
            HttpLogins.Client client,
            String mechanism,
            String user,
            Result result,
            MailException refusal) {
        count(mechanism, result);
        Result logged = refusal.has(Cause.SUSPENDED_DOMAIN) ? Result.REFUSED : result;
        line(client, mechanism, user, result, String.valueOf(refusal.getMessage()))
                .log(logged.message);
    }

    private void count(String mechanism, Result result) {
        String tag = result.name().toLowerCase(Locale.ROOT);
        meters.counter("imap_logins_total", "mechanism", mechanism, "result", tag).increment();
    }

    /** Records the end of an authenticated session. */
    void loggedOut(Session session, String user) {
        line(session, "logout", true)
                .with("user.name", user)
                .with("user_agent.original", session.clientId())
                .log("Logged out");
    }

    private static AuditLine line(Session session, String action, boolean isSuccess) {
        String tls = session.peer().tlsProtocol().map(LoginLog::version).orElse("none");
        return new AuditLine(session.peer().address())
                .event(CATEGORY, action, isSuccess)
                .with("tls.version", tls);
    }

    private static AuditLine line(
            HttpLogins.Client client, String mechanism, String user, Result result, String reason) {
        return new AuditLine(client.address())
                .event(CATEGORY, "login", result == Result.OK)
                .reason(reason)
                .with("mechanism", mechanism)
                .with("user.name", user);
    }

    private static String version(String protocol) {
        return protocol.startsWith(TLS) ? protocol.substring(TLS.length()) : "unknown";
    }
}
