package io.culver.node.frame.access;

import io.culver.accounts.source.oidc.CodeFlow;
import io.culver.model.MailException;
import io.culver.model.Reason;
import io.culver.model.Secret;
import io.culver.model.login.Identity;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;
import io.culver.proto.log.AuditLine;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Optional;

/**
 * Fails with {@code AUTHENTICATION_FAILED}, or with {@code UNAVAILABLE} if the provider is away.
 */
@Description(
        name = "console sso-end",
        audit = "log-in-by-single-sign-on",
        right = Right.LOGIN,
        isForConsole = true,
        text = "Logs in to the console with what the OpenID provider has returned.")
public record EndSingleSignOn(
        @Argument(text = "The authorization code.") Secret code,
        @Argument(text = "The state.") String state,
        @Argument(text = "What the browser has kept.") Secret verifier,
        @Argument(text = "As at the beginning.") boolean anew)
        implements Operation<AccessTopic, LogIn.LoggedIn> {

    @Override
    public LogIn.LoggedIn run(Call<AccessTopic> on) {
        AccessTopic topic = on.topic();
        Instant began = topic.clock().instant();
        var way = new ConsoleLogins.Way(topic.requireCodeFlow().demandsFactor(), anew);
        Identity user = user(on);
        return new LogIn.LoggedIn(
                topic.logins()
                        .begin(
                                user.account().toString(),
                                topic.callers().of(user.user(), user.account()),
                                user.credential(),
                                began,
                                Optional.of(way)));
    }

    private Identity user(Call<AccessTopic> on) {
        try {
            var issued = CodeFlow.credential(code, state, TextForms.format(verifier), anew);
            return on.topic().passwordCheck().check(issued, on.caller());
        } catch (MailException refusal) {
            log(on.caller().address(), refusal);
            throw refusal;
        }
    }

    /** With which a refused login can begin again, if only its authentication was too old. */
    public static Optional<Integer> maxAgeAfter(MailException refusal) {
        return refusal.reason() instanceof Reason.LockedOut(long maxAge)
                ? Optional.of(Math.clamp(maxAge, 0, Integer.MAX_VALUE))
                : Optional.empty();
    }

    /** Whether the provider returns this state for the login with that verifier. */
    public static boolean isStateOf(String verifier, String state) {
        return CodeFlow.isStateOf(verifier, state);
    }

    /** Logs the details of a refusal, of which the page shows only the cause. */
    public static void log(Optional<InetSocketAddress> client, MailException refusal) {
        new AuditLine(client.orElse(null))
                .event("authentication", "single-sign-on", false)
                .reason(String.valueOf(refusal.getMessage()))
                .log("Single sign-on refused");
    }

    @Override
    public void print(LogIn.LoggedIn result, Output out) {}
}
