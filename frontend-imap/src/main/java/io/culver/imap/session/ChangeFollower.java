package io.culver.imap.session;

import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.protocol.NotificationPolicy;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Session;
import io.culver.imap.protocol.State;
import io.culver.imap.protocol.Status;
import io.culver.model.ModSeq;
import java.time.Duration;
import java.util.Optional;

/**
 * Follows the changes of the accounts that a session uses, and decides when they are announced to
 * its client. RFC 9051 §5.2, RFC 5465 §5
 */
final class ChangeFollower {

    private static final Status GONE = Status.bye("Selected mailbox was deleted or reset");

    private final Session session;
    private final ClientChannel channel;
    private final Dispatcher dispatcher;
    private final Ending ending;
    private final AccountWatch watch;
    private final AccountWatch ownWatch;

    /** The policy that watches accounts of others. */
    private NotificationPolicy notifying = NotificationPolicy.WITH_COMMANDS;

    /** Whether an {@link Input.AnnouncementDue} is scheduled. */
    private boolean isScheduled;

    ChangeFollower(Session session, ClientChannel channel, Dispatcher dispatcher, Ending ending) {
        this.session = session;
        this.channel = channel;
        this.dispatcher = dispatcher;
        this.ending = ending;
        this.watch = AccountWatch.ofSelected(channel);
        this.ownWatch = AccountWatch.ofOwn(channel);
    }

    /** Subscribes or unsubscribes after the session's state has changed. */
    void update() {
        watch.update(session);
        ownWatch.update(session);
        NotificationPolicy now = session.notifications();
        if (!now.equals(notifying)) {
            notifying.close();
            notifying = now;
            now.open(() -> channel.enqueue(new Input.Changed()));
        }
    }

    /** Handles {@link Input.Changed}. */
    void changed(Activity activity, Responder out) {
        expectChanges();
        if (!isScheduled) {
            announceBetweenCommands(activity, out);
        }
    }

    /** Handles {@link Input.AnnouncementDue}. */
    void due(Activity activity, Responder out) {
        isScheduled = false;
        announceBetweenCommands(activity, out);
    }

    /**
     * Announces changes at the end of a command, or when IDLE begins.
     *
     * @param next what the session does afterwards
     */
    void announceWith(RunningCommand command, Activity next, Responder out) {
        expectChanges();
        if (session.state() instanceof State.Selected selected) {
            // The command may have read a change whose event has not arrived yet.
            selected.view().sync().expect(selected.mailbox().seen());
            boolean holds =
                    command.holdsExpunges() && !session.notifications().expungesImmediately();
            boolean mayExpunge = !holds && !channel.hasMessageNumbersQueued();
            announce(selected, mayExpunge, command.refreshes(), out);
        }
        announceOtherMailboxes(out);
        if (isListening(next) && isBehind()) {
            schedule(FrontendLimits.ANNOUNCEMENT_RETRY);
        }
    }

    private void expectChanges() {
        ModSeq latest = watch.takeLatest();
        if (session.state() instanceof State.Selected selected) {
            selected.view().sync().expect(latest);
            if (!selected.isInOwnAccount()) { // NOTIFY is about the user's own account
                latest = ownWatch.takeLatest();
            }
        }
        session.notifications().expect(latest);
    }

    /**
     * Announces changes to a client in IDLE, or between commands if it has used NOTIFY. Other
     * clients get nothing between commands, as RFC 9051 §7.5.1 forbids EXPUNGE. If the mailbox
     * service does not answer, the announcement is tried again later, as no other event may follow.
     */
    private void announceBetweenCommands(Activity activity, Responder out) {
        if (!isListening(activity) || !isBehind()) {
            return;
        }
        if (session.state() instanceof State.Selected selected
                && session.notifications().includesMessages()) {
            boolean mayExpunge =
                    activity == Activity.IDLE
                            || (session.notifications().expungesImmediately()
                                    && !channel.hasMessageNumbersQueued());
            announce(selected, mayExpunge, false, out);
        }
        announceOtherMailboxes(out);
        if (isBehind()) {
            schedule(FrontendLimits.ANNOUNCEMENT_RETRY);
        } else if (session.notifications().notifiesBetweenCommands()) {
            schedule(FrontendLimits.NOTIFY_INTERVAL);
        }
    }

    /** Whether the client expects responses that it has not asked for. */
    boolean isListening(Activity activity) {
        return switch (activity) {
            case IDLE -> true;
            case IN_COMMAND -> false;
            case BETWEEN_COMMANDS -> session.notifications().notifiesBetweenCommands();
        };
    }

    /** Whether there are changes that the client wants to know of. */
    private boolean isBehind() {
        return session.notifications().isBehind()
                || (session.state() instanceof State.Selected selected
                        && session.notifications().includesMessages()
                        && selected.view().sync().isBehind());
    }

    /** Announces changes after this delay; until then, only commands do. */
    private void schedule(Duration delay) {
        if (!ending.hasEnded() && !isScheduled) {
            isScheduled = true;
            channel.enqueue(new Input.AnnouncementDue(), delay);
        }
    }

    private void announceOtherMailboxes(Responder out) {
        if (!ending.hasEnded()
                && session.notifications().isBehind()
                && session.state() instanceof State.LoggedIn user) {
            var _ =
                    dispatcher.announce(
                            "notifications",
                            () -> {
                                session.notifications().sendOtherMailboxes(user, out);
                                return Optional.empty();
                            });
        }
    }

    private void announce(
            State.Selected selected, boolean mayExpunge, boolean refreshes, Responder out) {
        Optional<Status> bye =
                dispatcher.announce(
                        "changes",
                        () ->
                                Announcer.announce(selected, mayExpunge, refreshes, out)
                                        ? Optional.empty()
                                        : Optional.of(GONE));
        if (bye.isPresent()) {
            ending.disconnect(bye.get(), out);
        } else {
            selected.view().endCommand(out);
        }
    }
}
