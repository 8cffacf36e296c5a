package io.culver.node.feature.hold;

import io.culver.model.LoginName;
import io.culver.node.frame.api.TextForms;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An account of a matter, as results show it.
 *
 * @param keptFrom absent if the hold's record is incomplete or damaged; it keeps the account anyway
 * @param tooLate whether the erasure may have begun before the hold
 * @param movedAway whether later mail is at another installation
 * @param daysLeft until the release takes effect
 * @param oversized whether it keeps more than ten times its quota
 */
public record KeptAccount(
        LoginName account,
        String id,
        State state,
        Optional<Instant> placed,
        Optional<Instant> keptFrom,
        boolean tooLate,
        boolean movedAway,
        Optional<Instant> released,
        Optional<Long> daysLeft,
        boolean oversized) {
    public enum State {
        IN_USE,
        MOVED,
        FOLLOWING,
        /** It can be undeleted. */
        DELETED,
        /** Only holds keep it. */
        ERASED,
        /** Nothing is left of it. */
        GONE,
        /** It was renamed out of the caller's domains. */
        OTHER_DOMAIN
    }

    String line() {
        List<String> facts = new ArrayList<>(List.of(TextForms.format(state)));
        facts.add(
                keptFrom.map(it -> "kept from " + it.truncatedTo(ChronoUnit.SECONDS))
                        .orElse("record incomplete: repeat 'hold add'"));
        daysLeft.ifPresent(
                it -> facts.add("released, ends in " + it + (it == 1 ? " day" : " days")));
        if (tooLate) {
            facts.add("placed too late");
        }
        if (oversized) {
            facts.add("over ten times its quota");
        }
        return account + "  " + id + "  " + String.join(", ", facts);
    }
}
