package io.culver.node.frame.audit;

import io.culver.model.GroupName;
import io.culver.model.LoginName;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What was done. Its fields are stored.
 *
 * @param detail the name of an app password, a mailbox or a script; the address of a forward; the
 *     host of a push service
 */
public record AccessEvent(
        AccessTrail.Kind kind, Optional<String> detail, Optional<SharedRights> share) {
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cs}]");

    /** The rights that a user or a group has gained or lost; without either, everybody. */
    public record SharedRights(
            Optional<LoginName> user, Optional<GroupName> group, String rights) {}

    public static AccessEvent of(AccessTrail.Kind kind) {
        return of(kind, "");
    }

    /** Shortens a long detail, and keeps it on one line. */
    public static AccessEvent of(AccessTrail.Kind kind, String detail) {
        String shortened =
                detail.length() > TrailLimits.DETAIL_LENGTH
                        ? detail.substring(0, TrailLimits.DETAIL_LENGTH - 1) + "…"
                        : detail;
        String printable = UNPRINTABLE.matcher(shortened).replaceAll("?");
        return new AccessEvent(
                kind, Optional.of(printable).filter(it -> !it.isEmpty()), Optional.empty());
    }

    AccessEvent with(SharedRights rights) {
        return new AccessEvent(kind, detail, Optional.of(rights));
    }
}
