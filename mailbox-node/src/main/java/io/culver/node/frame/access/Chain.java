package io.culver.node.frame.access;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextForms;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An administrator with those from whom they have their rights. The rights hold only while, and
 * where, those of all members do. ADR 0085
 *
 * @param members the administrator, and then the maker of each; none for the operator
 */
record Chain(List<Administrator> members) {
    static final Chain OPERATOR = new Chain(List.of());

    Chain {
        members = List.copyOf(members);
    }

    /** Absent for the operator. */
    Optional<Administrator> holder() {
        return members.stream().findFirst();
    }

    /** What is stored with the rights that the holder passes on. */
    Optional<Administrator.Maker> asMaker() {
        return holder().map(Administrator::asMaker);
    }

    /** When the rights end. They have ended if a maker is missing. */
    Instant end() {
        if (!members.isEmpty() && members.getLast().maker().isPresent()) {
            return Instant.MIN;
        }
        return members.stream()
                .flatMap(it -> it.expires().stream())
                .min(Comparator.naturalOrder())
                .orElse(Instant.MAX);
    }

    boolean admits(Optional<InetSocketAddress> client) {
        return members.stream().allMatch(it -> it.admits(client));
    }

    boolean isOf(Administrator other) {
        return asMaker().equals(Optional.of(other.asMaker()));
    }

    /** Whether the holder has their rights from this administrator, directly or not. */
    boolean dependsOn(Administrator other) {
        return members.stream().skip(1).anyMatch(it -> it.id().equals(other.id()));
    }

    /**
     * Fails with {@code PERMISSION_DENIED} or {@code LIMIT} unless the holder can pass these rights
     * on.
     */
    void requireMayPassOn(Set<Right> rights) {
        if (members.size() >= AccessLimits.CHAIN) {
            throw new MailException(
                    MailError.LIMIT, "your rights were passed on too often to be passed on again");
        }
        if (rights.contains(Right.HOLDS) && holder().isPresent()) {
            throw new MailException(
                    MailError.PERMISSION_DENIED, "only the operator gives the right holds");
        }
        Set<Right> own = holder().map(Administrator::rights).orElse(Caller.OPERATOR.rights());
        for (Right right : rights) {
            // A link gives less than a new password does.
            boolean isImplied = right == Right.LINKS && own.contains(Right.ACCOUNTS);
            if (!own.contains(right) && !isImplied) {
                throw new MailException(
                        MailError.PERMISSION_DENIED,
                        "you cannot pass on a right that you lack: " + TextForms.format(right));
            }
        }
    }
}
