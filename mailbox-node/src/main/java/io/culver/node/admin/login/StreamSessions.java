package io.culver.node.admin.login;

import io.culver.model.LoginName;
import io.culver.model.login.OpenSession;
import io.culver.model.login.SessionFilter;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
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
        implements Operation.WithProgress<LoginTopic, ListSessions.Listed> {

    @Override
    public Audit audit() {
        return new ListSessions(account, Optional.empty(), Optional.empty()).audit();
    }

    @Override
    public ListSessions.Listed run(Call<LoginTopic> on, Consumer<ListSessions.Listed> progress) {
        SessionFilter filter =
                account.map(on.accounts()::find)
                        .<SessionFilter>map(SessionFilter.OfAccount::new)
                        .orElseGet(SessionFilter.All::new);
        Instant now = on.topic().clock().instant();
        int silent = on.topic().sessions().list(filter, page -> progress.accept(listed(page, now)));
        return new ListSessions.Listed(List.of(), silent, Optional.empty());
    }

    private static ListSessions.Listed listed(List<OpenSession> page, Instant now) {
        List<ListSessions.Session> sessions =
                page.stream().map(open -> ListSessions.session(open, now)).toList();
        return new ListSessions.Listed(sessions, 0, Optional.empty());
    }

    @Override
    public void print(ListSessions.Listed listed, Output out) {}
}
