package io.culver.node.admin.listing;

import io.culver.accounts.directory.LoginsByAccountId;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.CoreSections;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.login.PastNames;
import io.culver.node.frame.access.Access;
import io.culver.node.frame.api.AccountOrSession;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.OperationType;
import io.culver.node.frame.api.Table;
import io.culver.runtime.Parallel;
import io.culver.runtime.schedule.Step;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lets callers name an account as {@code id:} and its id. The first such call has the names of all
 * accounts recorded by their ids. Thread-safe.
 */
public final class AccountIds {
    private static final Pattern ID =
            Pattern.compile("id:([0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12})");
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final String RECORDED = "ids";

    /** Exists once all names are recorded. */
    public record Recorded() {}

    private final LoginsByAccountId names;
    private final Table<Recorded> marks;
    private final Access access;
    private final Executor threads;
    private Optional<Future<Boolean>> recording = Optional.empty();

    AccountIds(LoginsByAccountId names, Registry registry, Access access, Executor threads) {
        this.names = names;
        this.access = access;
        this.threads = threads;
        marks = new Table<>(registry, CoreSections.STORE.at(), Recorded.class);
    }

    /**
     * The operation with a login name in place of each id. An id that is unknown, or of another
     * domain, stays: it is refused like any unknown name.
     */
    public Operation<?, ?> resolved(Operation<?, ?> operation, Caller caller) {
        OperationType type = OperationType.of(operation);
        List<List<?>> given =
                type.arguments().stream().<List<?>>map(it -> it.values(operation)).toList();
        List<List<?>> named =
                given.stream()
                        .<List<?>>map(
                                values -> values.stream().map(it -> resolved(it, caller)).toList())
                        .toList();
        return named.equals(given) ? operation : type.with(named);
    }

    private Object resolved(Object value, Caller caller) {
        return switch (value) {
            case LoginName name -> login(name, caller);
            case AccountOrSession either when either.value().startsWith("id:") ->
                    new AccountOrSession(login(either.login(), caller).value());
            default -> value;
        };
    }

    private LoginName login(LoginName given, Caller caller) {
        Matcher id = ID.matcher(given.value());
        if (!caller.isAdministrator() || !id.matches()) {
            return given;
        }
        if (marks.findIfSound(RECORDED).isEmpty()) {
            Step.pause(this::awaitRecording);
        }
        return names.find(new AccountId(UUID.fromString(id.group(1))))
                .map(PastNames::current)
                .filter(it -> access.has(caller, it))
                .orElse(given);
    }

    private void awaitRecording() {
        Future<Boolean> recorded = recording();
        if (!Parallel.endsWithin(recorded, PATIENCE) || recorded.state() != Future.State.SUCCESS) {
            throw new MailException(
                    MailError.UNAVAILABLE,
                    "the ids of all accounts are being indexed, once: try again");
        }
    }

    private synchronized Future<Boolean> recording() {
        if (recording.map(Future::isDone).orElse(true)) {
            var task = new FutureTask<>(this::recordAll);
            Parallel.detach("continues for the next caller", threads, task);
            recording = Optional.of(task);
        }
        return recording.orElseThrow();
    }

    private boolean recordAll() {
        names.recordAll(_ -> true);
        marks.delete(RECORDED);
        return marks.add(RECORDED, new Recorded());
    }
}
