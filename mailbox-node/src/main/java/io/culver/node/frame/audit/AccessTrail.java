package io.culver.node.frame.audit;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.owner.Bookmark;
import io.culver.mailbox.owner.CallOrigin;
import io.culver.mailbox.owner.LogReceiver;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.PrivateText;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records what was done to the ways into an account, and by whom. The account's log cannot have
 * this, as it takes no entry while the account is moved or damaged. Thread-safe.
 *
 * <p>A line is written before its change, so no crash loses it. If the store cannot take the line
 * of a change that gives access, recording fails, and so must the change. All else goes on without
 * a line.
 */
public final class AccessTrail {
    private static final Logger log = LoggerFactory.getLogger(AccessTrail.class);

    /** These open a way into the account. */
    private static final Set<Kind> GIVING =
            Set.of(
                    Kind.APP_PASSWORD_ADDED,
                    Kind.SECOND_FACTOR_OFF,
                    Kind.FORWARD_ADDED,
                    Kind.ACTS_FOR_OTHERS_ON,
                    Kind.RECOVERY_CODES_MADE,
                    Kind.LOGIN_LINK_MADE,
                    Kind.SHARE_ADDED,
                    Kind.PUSH_ADDED,
                    Kind.CONSENT_GIVEN,
                    Kind.SENDER_ADDED);

    /** What was done. A version cannot read a row or a result with a kind that it does not know. */
    public enum Kind {
        PASSWORD_CHANGED,
        APP_PASSWORD_ADDED,
        APP_PASSWORD_REVOKED,
        SECOND_FACTOR_ON,
        SECOND_FACTOR_OFF,
        FORWARD_ADDED,
        ACTS_FOR_OTHERS_ON,
        ACTS_FOR_OTHERS_OFF,
        RECOVERY_CODES_MADE,
        LOGIN_LINK_MADE,
        LOGIN_LINK_USED,
        SESSIONS_ENDED,
        FORWARD_REMOVED,
        DISCARD_ADDED,
        DISCARD_REMOVED,
        FILTER_CHANGED,
        SHARE_ADDED,
        SHARE_REMOVED,
        PUSH_ADDED,
        PUSH_RENEWED,
        PUSH_REMOVED,
        CONSENT_GIVEN,
        CONSENT_WITHDRAWN,
        MAIL_EXPORTED,
        ACCOUNT_COPIED,
        OPENED_BY_OTHER,
        SENDER_ADDED,
        SENDER_REMOVED
    }

    /**
     * One line of a result. Version 0.4 stored and sent the fields up to {@code address}.
     *
     * @param time of the latest event
     * @param detail as in {@link AccessEvent}
     * @param by absent for the operator, the server, and people whose name is unknown
     * @param byUser whether it was the account's own user
     * @param address of the client, if that was the user
     * @param abridged whether it counts events whose details had no room
     */
    public record Step(
            Instant time,
            Kind kind,
            Optional<PrivateText> detail,
            Optional<LoginName> by,
            boolean byUser,
            Optional<String> address,
            Optional<TrailAuthor.Role> role,
            Optional<String> program,
            Optional<AccessEvent.SharedRights> share,
            Optional<Repeated> repeated,
            boolean abridged) {
        /** The role, also in a line of 0.4. */
        public TrailAuthor.Role authorsRole() {
            return role.orElseGet(() -> TrailLine.from(this).by().role());
        }
    }

    /** How often the same happened on one day, and when for the first time. */
    public record Repeated(long count, Instant first) {}

    /** The latest first. */
    public record Steps(List<Step> changes, Optional<String> next) {}

    private final TrailRows rows;
    private final TrailAuthors authors;
    private final BooleanSupplier isPrimary;
    private final List<Function<LogReceiver.Decided, List<AccessEvent>>> finders =
            new CopyOnWriteArrayList<>();
    private final List<Predicate<LogReceiver.Decided>> senders = new CopyOnWriteArrayList<>();
    private volatile Predicate<AccountId> isArriving = _ -> false;
    private volatile BiConsumer<AccountId, List<AccessEvent>> listener = (_, _) -> {};

    AccessTrail(TrailRows rows, TrailAuthors authors, BooleanSupplier isPrimary) {
        this.rows = rows;
        this.authors = authors;
        this.isPrimary = isPrimary;
    }

    /**
     * Adds what finds the events in a change of rights or annotations.
     *
     * @param sends whether a change sends mail elsewhere. A password that may not send cannot make
     *     it
     */
    public void watch(
            Function<LogReceiver.Decided, List<AccessEvent>> finder,
            Predicate<LogReceiver.Decided> sends) {
        finders.add(finder);
        senders.add(sends);
    }

    /**
     * Sets what gets the events of each commit and credential once they are stored. It must not
     * fail.
     */
    public void onEvents(BiConsumer<AccountId, List<AccessEvent>> other) {
        listener = other;
    }

    boolean sendsMail(LogReceiver.Decided step) {
        return step.change() instanceof Change.MetadataChanged
                && senders.stream().anyMatch(it -> it.test(step));
    }

    /** Sets which accounts an unpack or a move is writing. They bring their history along. */
    public void ignoreCommitsOf(Predicate<AccountId> arriving) {
        isArriving = arriving;
    }

    /** Records a change that the current call is about to make. */
    public void record(AccountId account, AccessEvent event) {
        write(account, List.of(event), () -> current(account), Optional.empty());
    }

    /** Records a change by a caller, who need not be that of the current call. */
    public void record(Caller caller, AccountId account, Kind kind) {
        TrailAuthor by =
                caller.owns(account)
                        ? TrailAuthor.user(
                                caller.address().map(InetSocketAddress::getHostString),
                                Optional.empty())
                        : TrailAuthor.administrator(caller.name());
        write(account, List.of(AccessEvent.of(kind)), () -> by, Optional.empty());
    }

    /** Records a use that may take many calls. See {@link TrailLimits#ONE_USE}. */
    public void recordUse(AccountId account, AccessEvent event) {
        recordUse(account, event, () -> current(account));
    }

    void recordUse(AccountId account, AccessEvent event, Supplier<TrailAuthor> by) {
        write(account, List.of(event), by, Optional.of(TrailLimits.ONE_USE));
    }

    /** Reports a change that is stored, after {@link #record}. */
    void made(AccountId account, List<AccessEvent> events) {
        if (!events.isEmpty() && isPrimary.getAsBoolean()) {
            listener.accept(account, events);
        }
    }

    /**
     * Records the events of entries that are about to be appended, and removes their lines again if
     * that is refused. Entries without any cost no call of the store.
     */
    LogReceiver.Ended beforeCommit(AccountId account, List<LogReceiver.Decided> entries) {
        List<AccessEvent> all = new ArrayList<>();
        List<List<TrailLine>> written = new ArrayList<>();
        for (LogReceiver.Decided step : entries) {
            boolean mayMatter =
                    step.change() instanceof Change.AclChanged
                            || step.change() instanceof Change.MetadataChanged;
            if (mayMatter && !isArriving.test(account)) {
                List<AccessEvent> events =
                        finders.stream().flatMap(it -> it.apply(step).stream()).toList();
                all.addAll(events);
                write(account, events, () -> authors.of(account, step), Optional.empty())
                        .ifPresent(written::add);
            }
        }
        return new LogReceiver.Ended() {
            @Override
            public void accept(Bookmark base, boolean isAppended) {
                if (isAppended) {
                    made(account, all);
                }
            }

            @Override
            public void refused() {
                written.forEach(lines -> remove(account, lines));
            }
        };
    }

    private void remove(AccountId account, List<TrailLine> lines) {
        try {
            rows.remove(account, lines);
        } catch (MailException failure) {
            log.atDebug()
                    .addKeyValue("account", account)
                    .setCause(failure)
                    .log("Line of a change that failed stays in the user's history");
        }
    }

    private TrailAuthor current(AccountId account) {
        return authors.of(account, CallOrigin.current(), CallOrigin.consoleUser());
    }

    @CanIgnoreReturnValue
    private Optional<List<TrailLine>> write(
            AccountId account,
            List<AccessEvent> events,
            Supplier<TrailAuthor> by,
            Optional<Duration> quiet) {
        if (events.isEmpty() || !isPrimary.getAsBoolean()) {
            return Optional.empty();
        }
        try {
            return Optional.of(rows.add(account, events, by.get(), quiet));
        } catch (MailException failure) {
            if (failure.isTemporary()
                    && events.stream().anyMatch(it -> GIVING.contains(it.kind()))) {
                throw failure.error() == MailError.UNAVAILABLE
                        ? failure
                        : new MailException(
                                MailError.UNAVAILABLE,
                                "The audit trail cannot be written; try again");
            }
            log.atWarn()
                    .addKeyValue("account", account)
                    .addKeyValue(
                            "kinds", events.stream().map(AccessEvent::kind).distinct().toList())
                    .addKeyValue("reason", failure.getMessage())
                    .log("Change of access is missing from the user's history");
            return Optional.empty();
        }
    }
}
