package io.culver.node.admin.login;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.login.LoginClient;
import io.culver.model.login.OpenSession;
import io.culver.model.login.SessionFilter;
import io.culver.node.frame.access.Access;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Paged;
import io.culver.node.frame.api.Right;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Pages are in the order of the ids, which stay the same while sessions come and go. */
@Description(
        name = "session list",
        right = Right.SESSIONS,
        reads = true,
        users = true,
        limitsItself = true,
        json = true,
        text =
                "Lists the sessions, the oldest first: id as in log lines, account, beginning,"
                        + " address, program, and the front end that serves it.")
public record ListSessions(
        @Argument(label = "NAME", text = "Only the sessions of this account.")
                Optional<LoginName> account,
        @Argument(isInCommand = false, text = Paged.AFTER) Optional<String> after,
        @Argument(isInCommand = false, text = Paged.LIMIT) Optional<Integer> limit)
        implements Operation<LoginTopic, ListSessions.Listed>, Paged {

    /**
     * A page, with its oldest session first.
     *
     * @param silentFrontEnds the number of front ends that did not respond, whose sessions are
     *     missing
     */
    public record Listed(List<Session> sessions, int silentFrontEnds, Optional<String> next) {}

    /** An open session. Fields are as in {@link Logins}. */
    public record Session(
            String id,
            LoginName account,
            Instant since,
            String address,
            String program,
            String mechanism,
            String tls,
            String credential,
            String frontEnd) {}

    @Override
    public Audit audit() {
        return account.map(Audit.of("list-sessions")::withAccount)
                .orElse(Audit.of("list-sessions"));
    }

    @Override
    public Listed run(Call<LoginTopic> on) {
        Caller caller = on.caller();
        Access access = on.topic().access();
        Optional<AccountId> only =
                account.map(on.accounts()::find)
                        .or(() -> caller.account().filter(_ -> !caller.isAdministrator()));
        int size = pageSize();
        Instant now = on.topic().clock().instant();
        SessionFilter.Range range = range(caller, access);
        NavigableMap<String, Session> page = new TreeMap<>();
        Consumer<OpenSession> add =
                session -> {
                    String key = session.name() + " " + session.frontEnd();
                    if (key.compareTo(after.orElse("")) > 0
                            && (only.isPresent()
                                    || range.includes(session.user(), session.name()))) {
                        page.put(key, session(session, now));
                        if (page.size() > size + 1) {
                            page.pollLastEntry();
                        }
                    }
                };
        SessionFilter filter = only.<SessionFilter>map(SessionFilter.OfAccount::new).orElse(range);
        int silent = on.topic().sessions().list(filter, sessions -> sessions.forEach(add));
        boolean hasMore = page.size() > size;
        if (hasMore) {
            page.pollLastEntry();
        }
        List<Session> visible =
                page.values().stream()
                        .filter(it -> only.isPresent() || access.has(caller, it.account()))
                        .toList();
        return new Listed(
                oldestFirst(visible),
                silent,
                hasMore ? Optional.of(page.lastKey()) : Optional.empty());
    }

    /** Includes the last session of the page before, and the first of the next. */
    private SessionFilter.Range range(Caller caller, Access access) {
        return new SessionFilter.Range(
                after.orElse("").split(" ", 2)[0],
                pageSize() + 2,
                caller.hasAllDomains() ? Set.of() : caller.domains(),
                access.has(caller, new LoginName("without-domain")));
    }

    /** Each page queries all front ends. */
    @Override
    public Optional<Operation<LoginTopic, Listed>> streamed() {
        return Optional.of(new StreamSessions(account));
    }

    static Session session(OpenSession it, Instant now) {
        LoginClient client = it.client();
        return new Session(
                it.name(),
                it.user(),
                now.minus(it.age()).truncatedTo(ChronoUnit.MILLIS),
                client.address().getHostAddress(),
                client.program(),
                client.mechanism(),
                client.tls(),
                it.credential(),
                it.frontEnd());
    }

    private static List<Session> oldestFirst(Collection<Session> sessions) {
        return sessions.stream().sorted(Comparator.comparing(Session::since)).toList();
    }

    @Override
    public void print(Listed listed, Output out) {
        for (Session it : oldestFirst(listed.sessions())) {
            Instant since = it.since().truncatedTo(ChronoUnit.SECONDS);
            if (out.isJson()) {
                out.json(fields(it, since));
            } else {
                String program =
                        it.program().isEmpty()
                                ? ""
                                : ", " + it.program().replaceAll("\\p{Cc}", "?");
                out.line(
                        "%s %s: since %s from %s%s, at %s",
                        it.id(), it.account(), since, it.address(), program, it.frontEnd());
            }
        }
        if (listed.silentFrontEnds() > 0) {
            out.failure(listed.silentFrontEnds() + " front ends did not respond");
        }
    }

    private static Map<String, Object> fields(Session session, Instant since) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("id", session.id());
        fields.put("account", session.account());
        fields.put("since", since);
        fields.put("address", session.address());
        fields.put("program", session.program());
        fields.put("mechanism", session.mechanism());
        fields.put("tls", session.tls());
        fields.put("credential", session.credential());
        fields.put("frontEnd", session.frontEnd());
        return fields;
    }
}
