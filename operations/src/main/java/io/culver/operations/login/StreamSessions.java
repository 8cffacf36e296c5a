package io.culver.operations.login;

import io.culver.accounts.session.OpenSessions;
import io.culver.model.LoginName;
import io.culver.model.login.SessionFilter;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * For the command of {@link ListSessions}: queries the front ends once, and reports their sessions
 * as they come. The last result has none, but the number of silent front ends.
 */
@Description(
        name = "session stream",
        right = Right.SYSTEM,
        reads = true,
        reportsProgress = true,
        isForConsole = true,
        text = "Reports all sessions, in no particular order.")
public record StreamSessions(
        @Argument(label = "NAME", text = "Only the sessions of this account.")
                Optional<LoginName> account)
        implements Operation<ListSessions.Listed> {

    @Override
    public Audit audit() {
        return new ListSessions(account, Optional.empty(), Optional.empty()).audit();
    }

    @Override
    public ListSessions.Listed run(Services on) {
        return run(on, _ -> {});
    }

    @Override
    public ListSessions.Listed run(Services on, Consumer<ListSessions.Listed> progress) {
        SessionFilter filter =
                account.map(on.accounts()::find)
                        .<SessionFilter>map(SessionFilter.OfAccount::new)
                        .orElseGet(SessionFilter.All::new);
        Instant now = on.get(Clock.class).instant();
        int silent =
                on.get(OpenSessions.class)
                        .list(
                                filter,
                                page ->
                                        progress.accept(
                                                new ListSessions.Listed(
                                                        page.stream()
                                                                .map(it ->
                                                                        ListSessions.session(
                                                                                it, now))
                                                                .toList(),
                                                        0,
                                                        Optional.empty())));
        return new ListSessions.Listed(List.of(), silent, Optional.empty());
    }

    @Override
    public void print(ListSessions.Listed listed, Output out) {}
}
