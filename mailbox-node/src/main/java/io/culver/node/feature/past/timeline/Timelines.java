package io.culver.node.feature.past.timeline;

import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.CallOrigin;
import io.culver.mailbox.sharing.AclIdentifiers;
import io.culver.mailbox.store.MessageStore;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Origin;
import io.culver.node.feature.past.history.EmailSet;
import io.culver.node.feature.past.history.Recovered;
import io.culver.node.feature.past.history.RecoveryPlan;
import io.culver.node.feature.past.history.RecoveryRun;
import io.culver.node.feature.past.history.RestoreMail;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Reads the rows of accounts, and takes them back. Each call replays the whole retained past. */
public record Timelines(
        AccountOwners owners,
        AclIdentifiers identifiers,
        MessageStore messages,
        RestoreMail restore) {
    /** Begins to read the timeline of a user. */
    public Reading of(AccountId user) {
        return new Reading(this, user);
    }

    /** The losses of an account, the largest first. */
    public List<Loss> losses(AccountId account) {
        return new MissingMail(this).list(account, Optional.empty(), Optional.empty());
    }

    public static MailException denied() {
        return new MailException(
                MailError.PERMISSION_DENIED,
                "This needs the rights to read, insert and delete in the shared mailbox");
    }

    /**
     * Fails as {@link RestoreMail}; with {@code ALREADY_EXISTS} if the former name of a mailbox is
     * taken.
     *
     * @param chosen absent for all messages of the row
     */
    public Recovered undo(Found row, Optional<EmailSet> chosen, RecoveryRun run) {
        return undo(
                row,
                it -> chosen.map(it.emails::intersect).orElse(it.emails),
                chosen.isEmpty(),
                run);
    }

    /**
     * Each entry that it commits names the rows, so that neither can be stored without the other.
     */
    Recovered undo(
            Found found, Function<Burst, EmailSet> wanted, boolean isWhole, RecoveryRun run) {
        RecoveryPlan plan = new BurstUndo(found.present(), wanted, isWhole).plan(found.bursts());
        Instant since = found.bursts().stream().map(it -> it.first).findFirst().orElse(Instant.MAX);
        Origin.Operator caller =
                CallOrigin.current() instanceof Origin.Operator it ? it : new Origin.Operator();
        return CallOrigin.during(
                new Origin.Operator(caller.by(), caller.isUser(), undone(found)),
                CallOrigin.consoleUser(),
                () -> restore.carryOut(found.account(), plan, since, run));
    }

    /** Absent if an undo is taken back: that is a new change, with a row of its own. */
    private static Optional<Origin.Undone> undone(Found found) {
        List<Burst> bursts = found.bursts();
        if (bursts.isEmpty()
                || bursts.stream().anyMatch(it -> it.key.cause() == Burst.Cause.UNDO)) {
            return Optional.empty();
        }
        // Marked messages may have been expunged since, which is undone with their mark.
        long now = found.present().state().seq().value();
        long last =
                bursts.stream()
                        .mapToLong(it -> it.kind() == Burst.Kind.MARKED ? now : it.lastSeq)
                        .max()
                        .orElseThrow();
        return Optional.of(new Origin.Undone(bursts.getFirst().firstSeq, last));
    }
}
