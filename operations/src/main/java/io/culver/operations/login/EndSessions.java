package io.culver.operations.login;

import io.culver.accounts.session.OpenSessions;
import io.culver.accounts.session.RevokedLogins;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;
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
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Fails with {@code NO_SUCH_ACCOUNT} if the target is neither an account nor a session. */
@Description(
        name = "session end",
        right = Right.SESSIONS,
        users = true,
        text = {
            "Disconnects the clients of an account, or one client.",
            "They can log in again. To keep them out, change the password or disable the"
                    + " account, which also ends its sessions."
        })
public record EndSessions(
        @Argument(label = "NAME|ID", text = "The account, or the session's id.")
                AccountOrSession target,
        @Argument(isInCommand = false, text = "Only this session of the account that target names.")
                Optional<String> session)
        implements Operation<EndSessions.Ended> {
    /** The number of ended sessions, and of front ends that did not respond. */
    public record Ended(int sessions, int silentFrontEnds) {}

    /** All sessions of the target. */
    public EndSessions(AccountOrSession target) {
        this(target, Optional.empty());
    }

    @Override
    public Audit audit() {
        return Audit.of("end-sessions").withAccount(target.login());
    }

    @Override
    public Ended run(Services on) {
        Optional<DirectoryEntry> account = on.get(AccountDirectory.class).find(target.login());
        if (session.isPresent()) {
            return endOne(on, on.accounts().find(target.login()), session.get());
        }
        if (account.isPresent()) {
            return end(on, new SessionFilter.OfAccount(account.get().account()));
        }
        Ended ended = end(on, new SessionFilter.Named(target.value()));
        if (ended.sessions() == 0 && ended.silentFrontEnds() == 0) {
            throw new MailException(
                    MailError.NO_SUCH_ACCOUNT, "no account or session has the name " + target);
        }
        return ended;
    }

    /** Ends nothing unless the session is one of the account. */
    private static Ended endOne(Services on, AccountId account, String id) {
        var isFound = new AtomicBoolean();
        int silent =
                on.get(OpenSessions.class)
                        .list(
                                new SessionFilter.OfAccount(account),
                                page ->
                                        page.stream()
                                                .filter(it -> it.name().equals(id))
                                                .forEach(_ -> isFound.set(true)));
        return isFound.get() ? end(on, new SessionFilter.Named(id)) : new Ended(0, silent);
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
