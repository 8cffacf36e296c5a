package io.culver.node.feature.jmap.push;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.model.AnnotationName;
import io.culver.model.Octets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An annotation that says until when an account's changes may be pushed, so that commits of other
 * accounts read nothing.
 */
record PushMark(AnnotationName name) {
    static final PushMark OWN =
            new PushMark(new AnnotationName("/private/vendor/culver/push-until"));
    static final PushMark GUESTS =
            new PushMark(new AnnotationName("/private/vendor/culver/guest-push-until"));

    /** SETMETADATA can store any value, which at worst costs reads or pushes. */
    boolean lasts(AccountState state, Instant until) {
        Octets value = state.annotations().values().get(name);
        try {
            return value != null && !Instant.parse(value.ascii()).isBefore(until);
        } catch (DateTimeParseException _) {
            return false;
        }
    }

    /** Makes it last for all subscriptions that are renewed within a day. */
    void set(AccountOwner owner, Instant now) {
        Octets until = Octets.ofAscii(now.plus(PushLimits.MARKED).toString());
        owner.executeAll(
                List.of(
                        new Request.SetMetadata(
                                Optional.empty(), Map.of(name, Optional.of(until)))));
    }
}
