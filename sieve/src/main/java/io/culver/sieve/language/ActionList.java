package io.culver.sieve.language;

import io.culver.model.Flags;
import io.culver.model.MailboxName;
import io.culver.model.SpecialUse;
import io.culver.sieve.delivery.Action;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The actions of one run, and whether the implicit keep applies. RFC 5228 §2.10 */
public final class ActionList {
    private final Run run;
    private final List<Action> actions = new ArrayList<>();
    private final List<Action> withheld = new ArrayList<>();
    private final Set<Integer> replyingScripts = new HashSet<>();
    private boolean keeps = true;
    private Flags flags = Flags.NONE;

    /** Whether {@code keep} has run, and whether {@code fileinto} has named the same mailbox. */
    private boolean isKept;

    private boolean isKeptFiled;

    ActionList(Run run) {
        this.run = run;
    }

    /** The flags that the message gets where an action has none of its own. RFC 5232 §3 */
    public Flags flags() {
        return flags;
    }

    public void setFlags(Flags flags) {
        FlagWords.check(run, flags.size());
        this.flags = flags;
    }

    public void cancelImplicitKeep() {
        keeps = false;
    }

    /** {@code keep} */
    public void keep(Flags stored) {
        put(run.delivery().mailbox(), false, Optional.empty(), stored);
        isKept = true;
        keeps = false;
    }

    /** Stores the message in a mailbox. Replaces an earlier action for the same mailbox. */
    public void store(
            MailboxName mailbox, boolean isCreated, Optional<SpecialUse> use, Flags stored) {
        put(mailbox, isCreated, use, stored);
        isKeptFiled |= mailbox.equals(run.delivery().mailbox());
    }

    private void put(
            MailboxName mailbox, boolean isCreated, Optional<SpecialUse> use, Flags stored) {
        var store = new Action.Store(mailbox, isCreated, use, stored, run.header().edited());
        for (int i = 0; i < actions.size(); i++) {
            if (actions.get(i) instanceof Action.Store other && other.mailbox().equals(mailbox)) {
                actions.set(i, store);
                return;
            }
        }
        add(store);
    }

    /** Redirects the message to an address, unless an earlier action does so. */
    public void redirect(String address) {
        int redirects = 0;
        for (Action action : actions) {
            if (action instanceof Action.Redirect other) {
                redirects++;
                if (MailAddress.isSame(other.address(), address)) {
                    return;
                }
            }
        }
        if (redirects >= run.limits().redirects()) {
            throw run.error(
                    "the message is redirected to more than "
                            + run.limits().redirects()
                            + " addresses");
        }
        add(new Action.Redirect(address, run.header().edited()));
    }

    /** Notifies those of the recipients whom no earlier action notifies. RFC 5436 §2.7 */
    public void addNotification(Action.Notify notification) {
        Action.Notify rest = unsent(notification, actions);
        int max = run.delivery().environment().notificationsMax();
        if (notified(actions).size() + rest.recipients().size() > max) {
            throw run.error("notifications are sent to more than " + max + " addresses");
        }
        if (!rest.recipients().isEmpty()) {
            add(rest);
        }
    }

    /** The notification, for each of its recipients once, unless these actions notify them. */
    static Action.Notify unsent(Action.Notify notification, List<Action> earlier) {
        var all = new ArrayList<>(notified(earlier));
        int known = all.size();
        for (String recipient : notification.recipients()) {
            if (all.stream().noneMatch(it -> MailAddress.isSame(it, recipient))) {
                all.add(recipient);
            }
        }
        return notification.withRecipients(all.subList(known, all.size()));
    }

    private static List<String> notified(List<Action> actions) {
        return actions.stream()
                .flatMap(it ->
                        it instanceof Action.Notify sent
                                ? sent.recipients().stream()
                                : Stream.empty())
                .toList();
    }

    /**
     * Adds a reply. A script may have one. Of those of several scripts, such as the absence note
     * and a webmail's, the first that is due is sent.
     *
     * @param isDue otherwise it is not sent, but excludes other actions as if it were
     */
    public void reply(Action.Reply reply, boolean isDue) {
        if (replyingScripts.add(run.script())) {
            actions.removeAll(withheld);
            withheld.clear();
            if (actions.stream().anyMatch(Action.Reply.class::isInstance)) {
                return;
            }
        }
        add(reply);
        if (!isDue) {
            withheld.add(reply);
        }
    }

    /** Adds an action. Fails if it cannot be combined with the others. */
    public void add(Action added) {
        checkCombination(added);
        if (actions.size() >= run.limits().actions()) {
            throw run.error("there are more than " + run.limits().actions() + " actions");
        }
        actions.add(added);
    }

    /** Checks that the other actions allow this one. RFC 5429 §2.4, RFC 5230 §4.7, RFC 5435 §7 */
    private void checkCombination(Action added) {
        for (Action action : actions) {
            boolean isAllowed =
                    switch (action) {
                        case Action.Reject reject -> added instanceof Action.Notify;
                        case Action.Notify notify -> true;
                        case Action.Reply reply ->
                                !(added instanceof Action.Reject || added instanceof Action.Reply);
                        case Action.Store store -> !(added instanceof Action.Reject);
                        case Action.Redirect redirect -> !(added instanceof Action.Reject);
                    };
            if (!isAllowed) {
                throw run.error(name(added) + " cannot be combined with " + name(action));
            }
        }
    }

    private static String name(Action action) {
        return switch (action) {
            case Action.Store store -> "keep or fileinto";
            case Action.Redirect redirect -> "redirect";
            case Action.Reject reject -> "reject";
            case Action.Reply reply -> "vacation";
            case Action.Notify notify -> "notify";
        };
    }

    /** The action that keeps the message, after {@link #finish}; empty if it is not kept. */
    Optional<Action.Store> kept() {
        return actions.stream()
                .filter(action -> isKept && action instanceof Action.Store)
                .map(Action.Store.class::cast)
                .filter(store -> store.mailbox().equals(run.delivery().mailbox()))
                .findFirst();
    }

    /** Whether {@code fileinto} has named the mailbox of {@code keep}. */
    boolean isKeptFiled() {
        return isKeptFiled;
    }

    List<Action> finish() {
        if (keeps) {
            keep(flags);
        }
        return actions.stream().filter(action -> !withheld.contains(action)).toList();
    }
}
