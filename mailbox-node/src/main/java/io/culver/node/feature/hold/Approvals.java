package io.culver.node.feature.hold;

import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Reason;
import io.culver.node.feature.hold.store.HoldRequest;
import io.culver.node.feature.hold.store.HoldRequest.Purpose;
import io.culver.node.feature.hold.store.HoldRequest.State;
import io.culver.node.feature.hold.store.HoldStore;
import io.culver.node.feature.hold.store.Matter;
import io.culver.node.feature.hold.store.MatterAction;
import io.culver.node.feature.hold.store.MatterAction.Kind;
import io.culver.node.feature.hold.store.MatterName;
import io.culver.node.frame.access.Access;
import io.culver.node.frame.access.Callers;
import io.culver.node.frame.access.Person;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Continuation;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.StoredFile;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Four eyes. The first call of a command stores a request, and is refused. A second officer
 * approves the request, and the first repeats the command.
 *
 * @param era changes when the store may have lost changes, such as the use or withdrawal of a
 *     request
 * @param needsSecond if not, each request is approved as it is made
 */
public record Approvals(
        HoldStore store,
        VisibleMatters matters,
        Callers callers,
        Access access,
        Supplier<String> era,
        boolean needsSecond) {
    /** As {@link #begin}, but leaves the approval unused. For the check before a task is queued. */
    public void check(Call<?> on, MatterName name, Purpose purpose, Record arguments) {
        Matter matter = matters.require(name, on.caller());
        var _ = approved(on, matter, wanted(on, purpose, arguments, readable(matter, on.caller())));
    }

    /**
     * Uses an approval for all accounts of a matter, or resumes unfinished work. Without one,
     * stores a request, and fails with {@code CANNOT}.
     *
     * @param arguments a public record of all that decides which mail the caller gets. The second
     *     officer sees it as JSON
     */
    public Permit begin(Call<?> on, MatterName name, Purpose purpose, Record arguments) {
        Matter matter = matters.require(name, on.caller());
        return begin(on, matter, purpose, arguments, readable(matter, on.caller()));
    }

    Permit begin(
            Call<?> on,
            Matter matter,
            Purpose purpose,
            Record arguments,
            List<Custodian> accounts) {
        HoldRequest request = approved(on, matter, wanted(on, purpose, arguments, accounts));
        boolean isFirst = request.state() == State.APPROVED;
        store.actions(matter)
                .add(
                        action(
                                isFirst ? kindOf(purpose) : Kind.RESUMED,
                                request,
                                request.asker(),
                                Optional.empty()));
        if (isFirst) {
            replace(matter, request, Optional.of(request.in(State.BEGUN, now())));
        }
        return new Permit(matter, request.number(), accounts);
    }

    /**
     * Uses the approval up.
     *
     * @param file is deleted at the latest when a hold of the matter ends
     */
    public void finish(Permit permit, Optional<StoredFile> file) {
        store.requests(permit.matter())
                .update(
                        Long.toString(permit.request()),
                        row -> row.map(it -> it.in(State.USED, now())))
                .filter(it -> it.purpose() != Purpose.RELEASE)
                .ifPresent(it ->
                        store.actions(permit.matter())
                                .add(action(Kind.FINISHED, it, it.asker(), file)));
    }

    /** Can be repeated. Fails with {@code PERMISSION_DENIED} for the person who has asked. */
    HoldRequest approve(Matter matter, long number, Caller caller) {
        HoldRequest request = requireOpen(matter, number);
        Person second = callers.personOf(caller);
        if (!Collections.disjoint(second.marks(), request.askerMarks())) {
            throw new MailException(
                    MailError.PERMISSION_DENIED,
                    "you have made request "
                            + number
                            + " yourself, as "
                            + request.asker()
                            + ": another officer must approve it");
        }
        if (request.state() != State.WAITING) {
            return request;
        }
        if (request.purpose() != Purpose.RELEASE
                && !ids(readable(matter, caller)).equals(request.accounts())) {
            throw cannot(
                    "the accounts of "
                            + matter.name()
                            + " have changed since request "
                            + number
                            + ": it must be made again");
        }
        HoldRequest approved = request.approvedBy(second.name(), second.id(), now());
        store.actions(matter).add(action(Kind.APPROVED, request, second.name(), Optional.empty()));
        replace(matter, request, Optional.of(approved));
        return approved;
    }

    /** Other officers cannot withdraw it, or one of them could prevent each export. */
    HoldRequest withdraw(Matter matter, long number, Caller caller) {
        Optional<HoldRequest> begun =
                stored(matter)
                        .filter(it -> it.number() == number && it.withdrawer().isPresent())
                        .findAny();
        if (begun.isPresent()) {
            finishWithdrawal(matter, begun.get());
            return begun.get();
        }
        HoldRequest request = requireOpen(matter, number);
        Person officer = callers.personOf(caller);
        if (request.state() != State.WAITING
                && !request.askerId().equals(officer.id())
                && !request.approverId().equals(Optional.of(officer.id()))) {
            throw new MailException(
                    MailError.PERMISSION_DENIED,
                    "you have neither made nor approved request " + number);
        }
        if (request.state() == State.BEGUN) {
            throw cannot("the work of request " + number + " has begun");
        }
        // First, as the record must not call a request withdrawn that can still be used.
        HoldRequest withdrawn = request.withdrawnBy(officer.name());
        replace(matter, request, Optional.of(withdrawn));
        finishWithdrawal(matter, withdrawn);
        return request;
    }

    /** Records those that were interrupted. */
    void finishWithdrawals(Matter matter) {
        stored(matter)
                .filter(it -> it.withdrawer().isPresent())
                .forEach(it -> finishWithdrawal(matter, it));
    }

    private void finishWithdrawal(Matter matter, HoldRequest request) {
        store.actions(matter)
                .add(
                        action(
                                Kind.WITHDRAWN,
                                request,
                                request.withdrawer().orElseThrow(),
                                Optional.empty()));
        store.requests(matter).delete(request.key());
    }

    private HoldRequest requireOpen(Matter matter, long number) {
        String unknown =
                "%s has no open request %s: each lasts a week unless it is withdrawn, and is used once"
                        .formatted(matter.name(), number);
        return open(matter).stream()
                .filter(it -> it.number() == number)
                .findAny()
                .orElseThrow(() -> new MailException(MailError.NO_SUCH_ACCOUNT, unknown));
    }

    /** Those that can still be approved, used or resumed, oldest first. */
    List<HoldRequest> open(Matter matter) {
        return stored(matter).filter(it -> it.state() != State.USED && isValid(it)).toList();
    }

    /** An approval from before a hold was placed again must not release it. */
    void dropReleases(Matter matter, Set<AccountId> accounts) {
        List<String> ids = accounts.stream().map(AccountId::toString).toList();
        delete(
                matter,
                it -> it.purpose() == Purpose.RELEASE && !Collections.disjoint(it.accounts(), ids));
    }

    private void delete(Matter matter, Predicate<HoldRequest> condition) {
        finishWithdrawals(matter);
        stored(matter).filter(condition).forEach(it -> store.requests(matter).delete(it.key()));
    }

    private Stream<HoldRequest> stored(Matter matter) {
        return store.requests(matter).stream()
                .map(Map.Entry::getValue)
                .sorted(Comparator.comparingLong(HoldRequest::number));
    }

    /** A time in the future comes from a wrong clock, and must not prolong the week. */
    private boolean isValid(HoldRequest request) {
        Instant now = now();
        return now.isAfter(request.changed().minus(HoldLimits.SKEW))
                && now.isBefore(request.changed().plus(HoldLimits.VALIDITY))
                && request.era().equals(era.get())
                && !hasLostApprover(request);
    }

    /**
     * Removing an officer whose token was stolen must also end the approvals that wait for their
     * use.
     */
    private boolean hasLostApprover(HoldRequest request) {
        return request.state() == State.APPROVED
                && request.approverId()
                        .filter(id -> !callers.isPresent(request.approver().orElseThrow(), id))
                        .isPresent();
    }

    private List<Custodian> readable(Matter matter, Caller caller) {
        List<Custodian> accounts = matters.accounts(matter);
        for (Custodian it : accounts) {
            if (!access.has(caller, it.login())) {
                throw new MailException(
                        MailError.PERMISSION_DENIED,
                        it.firstLogin()
                                + " has left your domains: only officers of all domains can read this matter");
            }
        }
        return accounts;
    }

    private HoldRequest wanted(
            Call<?> on, Purpose purpose, Record arguments, List<Custodian> accounts) {
        String json = RecordJson.write(arguments);
        if (json.length() > HoldLimits.ARGUMENT_LENGTH) {
            throw new MailException(
                    MailError.TOO_BIG,
                    "the arguments may have " + HoldLimits.ARGUMENT_LENGTH + " characters");
        }
        Person asker = callers.personOf(on.caller());
        return new HoldRequest(
                0,
                purpose,
                json,
                ids(accounts),
                asker.name(),
                asker.id(),
                asker.marks(),
                era.get(),
                Optional.empty(),
                Optional.empty(),
                needsSecond ? State.WAITING : State.APPROVED,
                now());
    }

    private HoldRequest approved(Call<?> on, Matter matter, HoldRequest wanted) {
        HoldRequest request =
                stored(matter)
                        .filter(it -> it.isSameAs(wanted) && serves(it, on.task()))
                        .reduce((_, later) -> later)
                        .orElseGet(() -> add(matter, wanted));
        if (request.state() == State.WAITING) {
            throw new Reason.Unapproved(request.number()).refusal(matter.name().toString());
        }
        return request;
    }

    private boolean serves(HoldRequest request, Continuation task) {
        // The setting may have changed since the request was made.
        boolean isAllowed = !needsSecond || request.approver().isPresent();
        return switch (request.state()) {
            case WAITING -> needsSecond && isValid(request) && !task.isContinued();
            case APPROVED -> isAllowed && isValid(request);
            case BEGUN -> isAllowed && (isValid(request) || task.isContinued());
            // A task can be interrupted between its last step and its end.
            case USED -> isAllowed && task.isContinued();
        };
    }

    private HoldRequest add(Matter matter, HoldRequest wanted) {
        delete(matter, it -> !isValid(it));
        long own =
                open(matter).stream().filter(it -> it.askerId().equals(wanted.askerId())).count();
        if (needsSecond && own >= HoldLimits.REQUESTS) {
            throw new MailException(
                    MailError.LIMIT,
                    matter.name()
                            + " has "
                            + HoldLimits.REQUESTS
                            + " open requests of yours already");
        }
        long number =
                store.actions(matter)
                        .addNumbered(it ->
                                action(
                                        Kind.REQUESTED,
                                        wanted.numbered(it),
                                        wanted.asker(),
                                        Optional.empty()));
        HoldRequest request = wanted.numbered(number);
        if (!store.requests(matter).add(request.key(), request)) {
            throw overtaken();
        }
        return request;
    }

    private void replace(Matter matter, HoldRequest before, Optional<HoldRequest> after) {
        UnaryOperator<Optional<HoldRequest>> ifUnchanged =
                row -> {
                    if (!row.equals(Optional.of(before))) {
                        throw overtaken();
                    }
                    return after;
                };
        store.requests(matter).update(before.key(), ifUnchanged);
    }

    private MatterAction action(
            Kind kind, HoldRequest request, String by, Optional<StoredFile> file) {
        boolean isFirst = kind == Kind.REQUESTED;
        return new MatterAction(
                now(),
                kind,
                Optional.of(by),
                isFirst ? request.accounts() : List.of(),
                Optional.of(request.number()),
                isFirst ? Optional.of(OpenRequest.of(request).work()) : Optional.empty(),
                file);
    }

    private static Kind kindOf(Purpose purpose) {
        return switch (purpose) {
            case RELEASE -> Kind.RELEASED;
            case SEARCH -> Kind.SEARCHED;
            case EXPORT -> Kind.EXPORTED;
        };
    }

    private static List<String> ids(List<Custodian> accounts) {
        return accounts.stream().map(it -> it.id().toString()).toList();
    }

    private Instant now() {
        return store.clock().instant().truncatedTo(ChronoUnit.SECONDS);
    }

    private static MailException cannot(String text) {
        return new MailException(MailError.CANNOT, text);
    }

    private static MailException overtaken() {
        return new MailException(MailError.UNAVAILABLE, "the request has just changed: try again");
    }
}
