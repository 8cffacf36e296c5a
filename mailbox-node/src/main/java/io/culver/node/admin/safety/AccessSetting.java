package io.culver.node.admin.safety;

import io.culver.mailbox.owner.LogReceiver;
import io.culver.node.admin.sieve.FilterEvents;
import io.culver.node.frame.access.SupportConsent;
import io.culver.node.frame.audit.AccessEvent;
import io.culver.node.frame.audit.AccessTrail;
import io.culver.node.frame.audit.IdentityTargets;
import io.culver.node.frame.audit.ShareEvents;
import java.util.List;

/**
 * Each kind of setting that sends mail elsewhere or lets somebody in. The history of access, {@code
 * --no-send}, the page <i>Safety</i> and the lock-out each switch over all kinds, so a new one
 * compiles only once all four handle it. A lock-out revokes them in this order.
 */
public enum AccessSetting {
    /** First, as the holder of one could bring the others back. */
    APP_PASSWORD,
    /** Rules, Sieve scripts and the vacation reply. */
    FILTER,
    /** What JMAP programs add to the mail that the user sends. */
    IDENTITY,
    SENDER,
    SHARE,
    SUPPORT_CONSENT,
    /** An intruder's lets them in again once they learn a password, and keeps the user out. */
    SECOND_FACTOR,
    /** The administrators and webhooks that the account's administrator has added. */
    DELEGATION;

    /** Lets a trail record all kinds, and tell which changes send mail. */
    public static void watchAll(AccessTrail trail) {
        for (AccessSetting it : values()) {
            trail.watch(it::eventsIn, it::sendsIn);
        }
    }

    private List<AccessEvent> eventsIn(LogReceiver.Decided step) {
        return switch (this) {
            // These are in no log, so the operation that changes them records it.
            case APP_PASSWORD, SENDER, SECOND_FACTOR, DELEGATION -> List.of();
            case FILTER -> FilterEvents.in(step);
            case IDENTITY -> IdentityTargets.eventsIn(step);
            case SHARE -> ShareEvents.in(step);
            case SUPPORT_CONSENT -> SupportConsent.eventsIn(step);
        };
    }

    private boolean sendsIn(LogReceiver.Decided step) {
        return switch (this) {
            // No app password can change these.
            case APP_PASSWORD, SENDER, SECOND_FACTOR, DELEGATION -> false;
            case SHARE, SUPPORT_CONSENT -> false;
            case FILTER -> FilterEvents.sendIn(step);
            case IDENTITY -> IdentityTargets.areAddedIn(step);
        };
    }
}
