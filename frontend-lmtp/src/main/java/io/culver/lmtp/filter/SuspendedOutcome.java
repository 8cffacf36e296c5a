package io.culver.lmtp.filter;

import io.culver.model.MailboxName;
import io.culver.sieve.delivery.Action;
import io.culver.sieve.delivery.Outcome;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The filters of a suspended domain file its mail, and send nothing. */
final class SuspendedOutcome {
    private SuspendedOutcome() {}

    /**
     * What would only have been redirected or rejected is stored in {@code mailbox}. A script for
     * all users may still refuse a message, such as a virus, in its reply to the MTA.
     */
    static Outcome of(Outcome outcome, MailboxName mailbox) {
        List<Action> actions = new ArrayList<>();
        Set<Action> global = new HashSet<>(outcome.global());
        boolean needsCopy = false;
        for (Action action : outcome.actions()) {
            switch (action) {
                case Action.Store _ -> actions.add(action);
                case Action.Reject it when global.contains(it) -> {
                    actions.add(new Action.Reject(it.reason(), true));
                    global.add(actions.getLast());
                }
                case Action.Redirect _, Action.Reject _ -> needsCopy = true;
                case Action.Reply _, Action.Notify _ -> {}
            }
        }
        if (needsCopy && actions.isEmpty()) {
            actions.add(Action.Store.unchanged(mailbox));
        }
        return new Outcome(actions, global, outcome.seen(), outcome.failure(), outcome.edits());
    }
}
