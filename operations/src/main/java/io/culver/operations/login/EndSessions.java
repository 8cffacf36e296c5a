package io.culver.operations.login;

import io.culver.accounts.session.RevokedLogins;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.login.SessionFilter;
import io.culver.operations.api.AccountOrSession;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;
import java.util.function.Function;

/** Fails with {@code NO_SUCH_ACCOUNT} if the target is neither an account nor a session. */
@Description(
        name = "session end",
        right = Right.SESSIONS,
        text = {
            "Disconnects the clients of an account, or one client.",
            "They can log in again. To keep them out, change the password or disable the"
                    + " account, which also ends its sessions."
        })
public record EndSessions(
        @Argument(label = "NAME|ID", text = "The account, or the session's id.")
                AccountOrSession target)
        implements Operation<EndSessions.Ended> {
    /** The number of ended sessions, and of front ends that did not respond. */
    public record Ended(int sessions, int silentFrontEnds) {}

    @Override
    public Audit audit() {
        return Audit.of("end-sessions").withAccount(target.login());
    }

    @Override
    public Ended run(Services on) {
        return ofAccountOrSession(
                login -> end(on, new SessionFilter.OfAccount(on.accounts().find(login))),
                id -> end(on, new SessionFilter.Named(id)));
    }

    /** Tries the target as an account, and then as a session. */
    public Ended ofAccountOrSession(
            Function<LoginName, Ended> account, Function<String, Ended> session) {
        try {
            return account.apply(target.login());
        } catch (MailException refusal) {
            if (refusal.error() != MailError.NO_SUCH_ACCOUNT) {
                throw refusal;
            }
        }
        Ended ended = session.apply(target.value());
        if (ended.sessions() == 0 && ended.silentFrontEnds() == 0) {
            throw new MailException(
                    MailError.NO_SUCH_ACCOUNT, "no account or session has the name " + target);
        }
        return ended;
    }

    private static Ended end(Services on, SessionFilter filter) {
        var ended = on.get(RevokedLogins.class).end(filter);
        return new Ended(ended.sessions(), ended.silentFrontEnds());
    }

    @Override
    public void print(Ended ended, Output out) {
        out.line("sessions ended: %d", ended.sessions());
        if (ended.silentFrontEnds() > 0) {
            out.failure(ended.silentFrontEnds() + " front ends did not respond");
        }
    }
}
