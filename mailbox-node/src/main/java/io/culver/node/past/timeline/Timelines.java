package io.culver.node.past.timeline;

import io.culver.accounts.directory.Groups;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.past.history.Authors;
import io.culver.node.past.history.EmailSet;
import io.culver.node.past.history.Recovered;
import io.culver.node.past.history.RecoveryRun;
import io.culver.node.past.history.RestoreMail;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Reads the bursts of accounts, and takes them back. Each call replays the whole retained past. */
public record Timelines(AccountOwners owners, Groups groups, RestoreMail restore) {
    /** Bursts, and the state after them. */
    public record Found(AccountId account, List<Burst> bursts, Present present) {
        /** The contents of all bursts. */
        public EmailSet emails() {
            EmailSet all = new EmailSet();
            bursts.forEach(it -> all.addAll(it.emails()));
            return all;
        }
    }

    /** All bursts that the actor may see. */
    public Found all(AccountId account, Actor actor) {
        return find(account, actor, Optional.empty());
    }

    /** The losses of an account, the largest first. */
    public List<Loss> losses(AccountId account) {
        Found found = all(account, new Actor.Owner());
        return found.bursts.stream()
                .filter(it -> it.isLoss() && !found.present.isUndone(it, it.emails))
                .map(Timelines::loss)
                .sorted(Comparator.comparingLong(Loss::messages).reversed())
                .toList();
    }

    private static Loss loss(Burst it) {
        Loss.Kind kind =
                it.isOfMailbox()
                        ? Loss.Kind.MAILBOX_DELETED
                        : it.isToDiscarded() ? Loss.Kind.TRASHED : Loss.Kind.EXPUNGED;
        return new Loss(
                "",
                it.range(),
                kind,
                it.mailbox().name(),
                it.author(),
                it.first(),
                it.last(),
                it.emails,
                0,
                false);
    }

    /**
     * The bursts of a row. Fails with {@code NO_SUCH_TARGET} if it is beyond the retention, or
     * never was; with {@code PERMISSION_DENIED} if a guest has no right to it.
     */
    public Found row(AccountId account, Actor actor, RowRange row) {
        return find(account, actor, Optional.of(row));
    }

    private Found find(AccountId account, Actor actor, Optional<RowRange> row) {
        AccountOwner owner = owners.owner(account);
        var bursts =
                new Bursts(owner.kept().since(), new Authors(owner.currentOutline(), groups), row);
        var present = new Present(owner.replay(Optional.empty(), bursts), actor);
        List<Burst> all = bursts.all();
        List<Burst> shown = all.stream().filter(present::shows).toList();
        if (row.isPresent() && !bursts.hasFoundRow()) {
            throw new MailException(
                    MailError.NO_SUCH_TARGET,
                    "The history has no such row, or no longer keeps its mail");
        }
        if (row.isPresent() && shown.size() < all.size()) {
            throw denied();
        }
        shown.forEach(present::narrow);
        return new Found(account, shown, present);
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
        Instant since = row.bursts.stream().map(Burst::first).findFirst().orElse(Instant.MAX);
        return restore.carryOut(
                row.account, new BurstUndo(row.present, chosen).plan(row.bursts), since, run);
    }
}
