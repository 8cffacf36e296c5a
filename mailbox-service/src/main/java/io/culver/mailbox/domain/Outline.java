package io.culver.mailbox.domain;

import io.culver.model.Actor;
import io.culver.model.Attempt;
import io.culver.model.Flag;
import java.util.List;

/**
 * An account without its messages and remembered answers. Its size does not grow with the mail, and
 * it is enough to decide what a delivery requests. Immutable.
 *
 * <p>Invariant: for the requests that it {@linkplain #decides decides}, {@link Decider} returns the
 * same for its state as for the whole one, and applying the change leads to the outline of the
 * whole result.
 *
 * @param state with empty mailboxes and an empty window, but with the usage of all messages
 */
public record Outline(AccountState state, RecentOps ops) {
    public static Outline of(AccountState whole) {
        return new Outline(whole.withoutMessages(), RecentOps.of(whole.window()));
    }

    /**
     * An outline as it was stored.
     *
     * @param empty the account as if it had no messages
     */
    public static Outline of(AccountState empty, long messages, long octets, RecentOps ops) {
        return new Outline(empty.with(new Usage(messages, octets)), ops);
    }

    /** Whether the decision depends neither on existing messages nor on a remembered answer. */
    public boolean decides(Attempt attempt, Actor actor, Request request) {
        return mayDecide(attempt, actor, request)
                && !ops.mayContain(attempt.op())
                && !(request instanceof Request.AppendMessages it && needsMessages(it));
    }

    /**
     * Only the messages tell which keywords are unused, and whether an upload to the trash has a
     * twin.
     */
    private boolean needsMessages(Request.AppendMessages append) {
        List<Flag> flags = append.messages().stream().flatMap(it -> it.flags().stream()).toList();
        return DiscardedMail.isInTrash(state, append.mailbox())
                || state.mailbox(append.mailbox())
                        .filter(it -> !it.keywords().fit(flags))
                        .isPresent();
    }

    /** False if no outline decides the request. */
    public static boolean mayDecide(Attempt attempt, Actor actor, Request request) {
        return actor instanceof Actor.Owner && !attempt.mayBeDone() && isOfDelivery(request);
    }

    /** Whether a delivery may need the request. */
    public static boolean isOfDelivery(Request request) {
        return switch (request) {
            case Request.ReserveEmailIds _,
                    Request.AppendMessages _,
                    Request.RememberIds _,
                    Request.CreateMailbox _,
                    Request.Subscribe _ ->
                    true;
            case Request.DeleteMailbox _,
                    Request.Planned _,
                    Request.RenameMailbox _,
                    Request.Unsubscribe _,
                    Request.ReplaceMessage _,
                    Request.StoreFlags _,
                    Request.RestoreSeen _,
                    Request.RestoreMessages _,
                    Request.RemoveCopies _,
                    Request.RemoveForwarded _,
                    Request.Expunge _,
                    Request.RemoveMessages _,
                    Request.ExpireMessages _,
                    Request.CopyMessages _,
                    Request.MoveMessages _,
                    Request.RenewUidValidity _,
                    Request.SetMetadata _,
                    Request.SetAcl _,
                    Request.SetQuota _ ->
                    false;
        };
    }

    /** Whether a change concerns no existing message, and so can be applied to an outline. */
    public static boolean canApply(Change change) {
        return change instanceof Change.MessagesAppended
                || change instanceof Change.EmailIdsReserved
                || change instanceof Change.MailboxesCreated
                || change instanceof Change.Subscribed
                || (change instanceof Change.MetadataChanged it && it.mailbox().isEmpty());
    }

    /**
     * The outline after a commit.
     *
     * @param after the result of applying its entries, all of one time, to {@link #state}
     */
    public Outline followedBy(AccountState after) {
        return new Outline(after.withoutMessages(), ops.plus(after.window()));
    }
}
