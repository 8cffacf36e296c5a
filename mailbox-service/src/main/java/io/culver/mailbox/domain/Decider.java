package io.culver.mailbox.domain;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.Actor;
import io.culver.model.Attempt;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.QuotaLimits;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Decides whether a request is refused, changes nothing, or writes a change to the account's log. A
 * pure function.
 */
public final class Decider {
    private Decider() {}

    /**
     * Decides a request. Refuses with {@code INVALID} if the operation id was used for a different
     * request, which is not checked for {@link Request.ReserveEmailIds}; and with {@code
     * OUTCOME_UNKNOWN} if this is a retry and the answer to the first attempt may have been
     * dropped.
     *
     * @param history recent changes that led to the state
     * @param time when the request arrived; recorded in its entry
     * @param actor who makes the request; must have the rights for it
     * @param standard quota of accounts without settings of their own; called only if the request
     *     needs room
     */
    public static Decision decide(
            AccountState state,
            RecentChanges history,
            Attempt attempt,
            Instant time,
            Actor actor,
            Request request,
            Supplier<QuotaLimits> standard) {
        var answered = state.window().of(attempt.op());
        if (answered.isPresent()) {
            return repeated(answered.get(), request);
        }
        if (attempt.mayBeDone()
                && state.mayHaveDroppedAnswersSince(time.minus(MailboxLimits.RETRIED_FOR))) {
            return new Decision.Refuse(
                    new MailException(
                            MailError.OUTCOME_UNKNOWN,
                            "The answer to the first attempt may have been dropped"));
        }
        try {
            return decide(state, history, time, actor, request, new QuotaCheck(state, standard));
        } catch (MailException refusal) {
            return new Decision.Refuse(refusal);
        }
    }

    /** See {@link OpenCommit#addRescued}. Refuses by throwing. */
    public static Decision decideRescued(
            AccountState state, RecentChanges history, Instant time, Request request) {
        if (request instanceof Request.SetMetadata it
                && it.values().keySet().stream().allMatch(RescueMark::isStoredIn)) {
            // Also if the user's own annotations have taken all room.
            return new Decision.Write(
                    new Change.MetadataChanged(
                            Optional.empty(), new TreeMap<>(it.values()), Optional.empty()));
        }
        var unlimited = new QuotaCheck(state.with(Map.of()), () -> QuotaLimits.NONE);
        return decide(state, history, time, new Actor.Owner(), request, unlimited);
    }

    private static Decision repeated(OpWindow.Remembered answered, Request request) {
        boolean isSame =
                request instanceof Request.ReserveEmailIds
                        || answered.request().equals(RequestDigest.of(request));
        return isSame
                ? new Decision.Nothing(answered.answer())
                : new Decision.Refuse(
                        new MailException(
                                MailError.INVALID, "The operation id belongs to another request"));
    }

    private static Decision decide(
            AccountState state,
            RecentChanges history,
            Instant time,
            Actor actor,
            Request request,
            QuotaCheck quota) {
        new Permissions(state, actor).check(request);
        MailboxDecisions mailboxes = new MailboxDecisions(state, time, quota);
        MessageDecisions messages = new MessageDecisions(state, history, quota, actor);
        return switch (request) {
            case Request.CreateMailbox it -> mailboxes.create(it);
            case Request.DeleteMailbox it -> mailboxes.delete(it);
            case Request.RenameMailbox it -> mailboxes.rename(it);
            case Request.Subscribe it -> mailboxes.subscribe(it);
            case Request.Unsubscribe it -> mailboxes.unsubscribe(it);
            case Request.AppendMessages it -> messages.append(it);
            case Request.ReplaceMessage it -> messages.replace(it);
            case Request.StoreFlags it -> messages.store(it);
            case Request.RestoreSeen it -> messages.restoreSeen(it);
            case Request.RestoreMessages it -> messages.restore(it);
            case Request.RemoveCopies it -> messages.removeCopies(it);
            case Request.RemoveForwarded it -> messages.removeForwarded(it);
            case Request.Expunge it -> messages.expunge(it);
            case Request.RemoveMessages it -> messages.remove(it);
            case Request.ExpireMessages it -> messages.expire(it);
            case Request.CopyMessages it -> messages.copy(it);
            case Request.MoveMessages it -> messages.move(it);
            case Request.RenewUidValidity _ -> mailboxes.renewUidValidity();
            case Request.ReserveEmailIds it ->
                    new Decision.Write(
                            new Change.EmailIdsReserved(
                                    new EmailId(state.nextEmail().value()), it.count()));
            case Request.SetQuota it -> setQuota(state, it);
            case Request.SetMetadata it -> new MetadataDecisions(state).set(it, actor);
            case Request.SetAcl it -> new AclDecisions(state).set(it);
            case Request.RememberIds it -> new MetadataDecisions(state).remember(it);
            case Request.Planned _ -> new Decision.Nothing(new Answer.Done(state.seq()));
        };
    }

    private static Decision setQuota(AccountState state, Request.SetQuota request) {
        Map<QuotaResource, QuotaSetting> settings = new EnumMap<>(QuotaResource.class);
        settings.putAll(state.quotaSettings());
        settings.putAll(request.settings());
        settings.values().removeIf(it -> it instanceof QuotaSetting.Standard);
        return settings.equals(state.quotaSettings())
                ? new Decision.Nothing(new Answer.Done(state.seq()))
                : new Decision.Write(new Change.QuotaChanged(settings));
    }
}
