package io.culver.sieve.language;

import io.culver.model.RawText;
import io.culver.sieve.delivery.Account;
import io.culver.sieve.delivery.Action;
import io.culver.sieve.delivery.Delivery;
import io.culver.sieve.delivery.Outcome;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Joins the actions of the scripts that run for one message. {@code keep} only passes the message
 * on, with its flags and its edited header; it is stored if no further script decides otherwise.
 */
public final class Sequence {
    private final Delivery delivery;
    private final Account account;
    private final Clock clock;
    private final MailHeader header;
    private final List<Action> actions = new ArrayList<>();
    private final Set<Action> global = new HashSet<>();
    private final List<Outcome.SeenId> seen = new ArrayList<>();

    /** How the last script has kept the message; empty if it has not. */
    private Optional<Action.Store> kept;

    /** Whether {@link #kept} is among the actions only until the next script has run. */
    private boolean isProvisional = true;

    private Optional<Outcome.Edits> edits = Optional.empty();

    public Sequence(Delivery delivery, Account account, Clock clock) {
        this.delivery = delivery;
        this.account = account;
        this.clock = clock;
        header = MailHeader.of(delivery);
        kept = Optional.of(Action.Store.unchanged(delivery.mailbox()));
        actions.add(kept.get());
    }

    /** Whether the next script may run. */
    public boolean isKept() {
        return kept.isPresent();
    }

    /**
     * Runs the next script.
     *
     * @throws SieveException if it fails; the actions are then as before
     */
    public void run(Command script, boolean isGlobal) {
        Action.Store passed = kept.orElseThrow();
        try (var run = new Run(delivery, account, clock, header)) {
            run.actions().setFlags(passed.flags());
            Optional<RawText> before = header.edited();
            script.run(run);
            if (!isGlobal && !header.edited().equals(before)) {
                edits = header.edited().map(after -> new Outcome.Edits(before, after));
            }
            List<Action> chosen = run.actions().finish();
            if (isProvisional) {
                actions.remove(passed);
                global.remove(passed);
            }
            kept = run.actions().kept();
            isProvisional = kept.filter(this::isNew).isPresent() && !run.actions().isKeptFiled();
            chosen.forEach(action -> add(action, isGlobal));
            seen.addAll(run.seen());
        }
    }

    private void add(Action action, boolean isGlobal) {
        if (action instanceof Action.Reject) {
            actions.removeIf(Action.Reply.class::isInstance); // the sender gets one response
        }
        Action added =
                action instanceof Action.Notify notify
                        ? ActionList.unsent(notify, actions)
                        : action;
        if (isNew(added)) {
            actions.add(added);
            if (isGlobal) {
                global.add(added);
            }
        }
    }

    /** No mailbox and no address gets anything twice: the earlier script's action stays. */
    private boolean isNew(Action action) {
        return switch (action) {
            case Action.Store store ->
                    earlier(Action.Store.class)
                            .noneMatch(it -> it.mailbox().equals(store.mailbox()));
            case Action.Redirect redirect ->
                    earlier(Action.Redirect.class)
                            .noneMatch(it -> MailAddress.isSame(it.address(), redirect.address()));
            case Action.Reply _ -> earlier(Action.Reply.class).findAny().isEmpty();
            case Action.Notify notify -> !notify.recipients().isEmpty();
            case Action.Reject _ -> true;
        };
    }

    private <T extends Action> Stream<T> earlier(Class<T> kind) {
        return actions.stream().filter(kind::isInstance).map(kind::cast);
    }

    /** The result of the scripts that have run. */
    public Outcome outcome(Optional<Outcome.Failure> failure) {
        return new Outcome(actions, global, seen, failure, edits);
    }
}
