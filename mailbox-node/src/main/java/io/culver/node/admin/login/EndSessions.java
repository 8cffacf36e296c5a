package io.culver.node.admin.login;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.login.SessionFilter;
import io.culver.node.frame.api.AccountOrSession;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Fails with {@code NO_SUCH_ACCOUNT} if the target is neither an account nor a session. */
@Description(
        name = "session end",
        right = Right.SESSIONS,
        users = true,
        givesNoAccess = true,
        byLink = true,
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
        implements Operation<LoginTopic, EndSessions.Ended> {
    /** The number of ended sessions, and of front ends that did not respond. */
    public record Ended(int sessions, int silentFrontEnds) {}

    @Override
    public Audit audit() {
        return Audit.of("end-sessions").withAccount(target.login());
    }

    @Override
    public Ended run(Call<LoginTopic> on) {
        Optional<DirectoryEntry> account = on.directory().find(target.login());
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
    private static Ended endOne(Call<LoginTopic> on, AccountId account, String id) {
        var isFound = new AtomicBoolean();
        int silent =
                on.topic()
                        .sessions()
                        .list(
                                new SessionFilter.OfAccount(account),
                                page ->
                                        page.stream()
                                                .filter(it -> it.name().equals(id))
                                                .forEach(_ -> isFound.set(true)));
        return isFound.get() ? end(on, new SessionFilter.Named(id)) : new Ended(0, silent);
    }

    private static Ended end(Call<LoginTopic> on, SessionFilter filter) {
        var ended = on.topic().revoked().end(filter);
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
