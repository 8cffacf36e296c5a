package io.culver.mailbox.email;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.OpenCommit;
import io.culver.mailbox.domain.RecentChanges;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.NamedStates;
import io.culver.model.AccountUse;
import io.culver.model.Actor;
import io.culver.model.Attempt;
import io.culver.model.EntryId;
import io.culver.model.Flags;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.ModSeq;
import io.culver.model.Right;
import io.culver.model.email.EmailLimits;
import io.culver.model.email.EmailState;
import io.culver.model.email.ObjectChanges;
import io.culver.model.email.SetError;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One call that changes an account as JMAP shows it, and its result. */
public abstract class EmailPlan {
    private final String known;
    private final boolean isRequired;
    private final ObjectChanges.Type type;
    private @Nullable Result result;

    /**
     * What a commit has done.
     *
     * @param oldState empty if it cannot be named
     * @param refused by email id; {@link #WHOLE} stands for the call
     */
    public record Result(
            String oldState,
            EmailState state,
            ModSeq seq,
            Map<Long, SetError> refused,
            boolean hasEffect) {
        public static final long WHOLE = 0;
    }

    /** The state on which a client bases a change; empty for none. */
    public record Known(String state, boolean isRequired) {}

    EmailPlan(Known known, ObjectChanges.Type type) {
        this.known = known.state;
        this.isRequired = known.isRequired;
        this.type = type;
    }

    /**
     * Adds the requests, and returns the refusals of single emails. A {@link SetError} refuses the
     * call. Is called again if another commit comes first.
     */
    abstract Map<Long, SetError> decide(OpenCommit commit, EmailView view);

    /**
     * Commits the plan. Fails as {@link AccountOwner#execute(Attempt, Actor, Request)} for what
     * concerns no single object.
     */
    public Result commit(AccountOwner owner, AccountUse use, Attempt attempt) {
        owner.execute(
                attempt,
                use.actor(),
                new Request.Planned(getClass().getSimpleName(), it -> result = decide(it, use)));
        Result done = Objects.requireNonNull(result);
        owner.states().keepPresent();
        return done;
    }

    private Result decide(OpenCommit commit, AccountUse use) {
        EmailView before = view(commit, use).requireReadable();
        boolean isRepeated = commit.earlier().isPresent();
        boolean isKnown = isKnown(before, commit.history());
        Map<Long, SetError> refused = new HashMap<>();
        try {
            if (isRequired && !isKnown && !isRepeated) {
                throw SetError.mismatch();
            }
            atomically(commit, () -> refused.putAll(decide(commit, before)));
        } catch (SetError error) {
            refused.put(Result.WHOLE, error);
        }
        return new Result(
                isRepeated ? "" : isKnown ? known : before.state().toString(),
                view(commit, use).state(),
                commit.state().seq(),
                refused,
                isRepeated || commit.state().seq().isAfter(before.account().seq()));
    }

    /** Turns refusals that concern an object into a {@link SetError}. */
    static void atomically(OpenCommit commit, Runnable steps) {
        try {
            commit.atomically(steps);
        } catch (MailException refusal) {
            throw SetError.of(refusal);
        }
    }

    private static EmailView view(OpenCommit commit, AccountUse use) {
        return new EmailView(use, new NamedStates.Named(commit.state(), commit.hash()));
    }

    /** Whether no entry since the known state can have changed objects of the type. */
    private boolean isKnown(EmailView now, RecentChanges history) {
        if (known.isEmpty() || known.equals(now.state().toString())) {
            return !known.isEmpty();
        }
        if (now.isOfGuest()) {
            return false; // the entries since may be hidden, and must not decide
        }
        EmailState state;
        try {
            state = EmailState.parse(known);
        } catch (MailException _) {
            return false;
        }
        if (!now.account().seq().isAfter(state.seq()) || !history.reachesBackTo(state.seq())) {
            return false;
        }
        List<RecentChanges.Committed> since = history.changesAfter(state.seq());
        return state.equals(
                        EmailViews.stateOf(
                                new EntryId(state.seq(), since.getFirst().predecessor())))
                && since.stream().allMatch(it -> isUnseen(it.change()));
    }

    private boolean isUnseen(Change change) {
        return change instanceof Change.EmailIdsReserved
                || EmailViews.isSetting(change)
                || (type == ObjectChanges.Type.EMAIL
                        && (change.mailboxes().isEmpty()
                                || change instanceof Change.MailboxesCreated));
    }

    /** A mailbox that the user may not look up does not exist for them. */
    static Optional<MailboxState> visible(AccountState state, Actor actor, MailboxId id) {
        return state.mailbox(id).filter(it -> it.rightsOf(actor).contains(Right.LOOKUP));
    }

    /** The mailboxes that an email enters, by ascending id. */
    static List<MailboxState> targets(
            EmailView view, Set<MailboxId> all, Collection<MailboxId> before) {
        if (all.isEmpty()) {
            throw SetError.invalid("mailboxIds", "An email must be in a mailbox");
        }
        if (all.size() > Math.max(before.size(), EmailLimits.MAILBOXES)) {
            throw tooManyMailboxes();
        }
        return all.stream()
                .filter(it -> !before.contains(it))
                .sorted(Comparator.comparingLong(MailboxId::value))
                .map(it ->
                        visible(view.account(), view.use().actor(), it)
                                .orElseThrow(() ->
                                        SetError.invalid("mailboxIds", "There is no such mailbox")))
                .toList();
    }

    static SetError tooManyMailboxes() {
        return new SetError("tooManyMailboxes", "The email exceeds maxMailboxesPerEmail");
    }

    /** IMAP would drop the flags that a user may not set. */
    static void requireChangeable(EmailView view, MailboxState mailbox, Flags flags) {
        if (view.use().actor() instanceof Actor.Guest
                && !mailbox.rightsOf(view.use().actor()).changeable(flags).equals(flags)) {
            throw SetError.forbidden(
                    "The user may not set these keywords in all mailboxes of the email");
        }
    }
}
