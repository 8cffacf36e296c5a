package io.culver.node.feature.past.undo;

import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.limits.OriginLimits;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.Origin;
import io.culver.proto.log.LogText;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * Selects the changes to take back: those that match all parts that are given.
 *
 * @param sessions by their names
 * @param name of the program, as it sent it with ID; empty for those that sent none
 * @param guest a user of another account; without one, only {@code sessions} can select guests
 * @param until the first moment whose changes are kept
 */
public record Program(
        Set<String> sessions,
        Optional<String> credential,
        Optional<String> name,
        Optional<AccountId> guest,
        Instant since,
        Optional<Instant> until) {
    public Program {
        sessions = Set.copyOf(sessions);
        name = name.map(it -> LogText.of(it, OriginLimits.PROGRAM_LENGTH)); // as entries have it
    }

    boolean made(Entry entry) {
        return entry.origin() instanceof Origin.Login login
                && !entry.time().isBefore(since)
                && until.map(entry.time()::isBefore).orElse(true)
                && (sessions.isEmpty() || sessions.contains(login.session()))
                && credential.map(login.credential()::equals).orElse(true)
                && name.map(login.client().program()::equals).orElse(true)
                && isUser(entry.actor());
    }

    private boolean isUser(Actor actor) {
        return guest.map(it -> actor.isSameAs(new Actor.Guest(it)))
                .orElse(actor instanceof Actor.Owner || !sessions.isEmpty());
    }
}
