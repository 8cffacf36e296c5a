package io.culver.mailbox.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Messages;
import io.culver.mailbox.domain.Permissions;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.domain.RowBatches;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.model.Actor;
import io.culver.model.MailException;
import io.culver.model.MailboxDelta;
import io.culver.model.MailboxId;
import io.culver.model.MessageRows;
import io.culver.model.ModSeq;
import io.culver.model.Right;
import io.culver.model.Rights;
import io.culver.model.StoreResult;
import io.culver.model.UidSet;
import io.culver.proto.ColumnCodec;
import io.culver.proto.DeltaCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.mailbox.v1.CatchUp;
import io.culver.proto.mailbox.v1.FetchResponse;
import io.culver.proto.mailbox.v1.SinceResponse;
import io.culver.proto.mailbox.v1.StoreRequest;
import io.culver.proto.mailbox.v1.StoreResponse;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What a session reads after its change, for the response to that change. The change is made, so a
 * read that fails, is large or needs the log is left out: the caller then makes it by Fetch or
 * Since.
 *
 * <p>Executing the change has shown that the account in memory has all that was acknowledged before
 * the call, rights included. So the head is not read again.
 *
 * @param change the mod-sequence of the change's result
 */
record AttachedReads(AccountAccess access, ByteString accountId, ModSeq change) {
    /** Adds what the request asks for. */
    void addTo(
            StoreResponse.Builder response,
            StoreRequest request,
            Request.StoreFlags store,
            StoreResult result) {
        if (request.getRows() != StoreRequest.Rows.ROWS_UNSPECIFIED) {
            UidSet uids =
                    request.getRows() == StoreRequest.Rows.CHANGED
                            ? result.changed()
                            : store.uids();
            unlessRefused(() -> rows(store.mailbox(), uids)).ifPresent(response::setRows);
            if (!response.hasRows()) {
                return; // changes must not be older than the rows that the caller will fetch
            }
        }
        boolean isOwn = request.getSilent() && !result.changed().isEmpty();
        unlessRefused(() -> changes(request.getCatchUp(), isOwn ? change : ModSeq.ZERO))
                .ifPresent(response::setChanges);
    }

    private Optional<FetchResponse> rows(MailboxId mailbox, UidSet uids) {
        return access.withoutCheck(accountId)
                .known()
                .filter(it -> !change.isAfter(it.seq()))
                .filter(it -> rights(it, mailbox).contains(Right.READ))
                .flatMap(it -> rows(it, mailbox, uids));
    }

    private Optional<FetchResponse> rows(AccountState state, MailboxId mailbox, UidSet uids) {
        Messages messages = state.requireMailbox(mailbox).as(actor()).messages();
        var batches =
                new RowBatches(messages.select(uids, ModSeq.ZERO), MailboxLimits.ROWS_PER_RESPONSE);
        MessageRows rows = batches.next();
        if (batches.hasNext()) {
            return Optional.empty();
        }
        var response =
                FetchResponse.newBuilder()
                        .setAt(state.seq().value())
                        .setColumns(ColumnCodec.encode(rows));
        return Optional.of(response.build()).filter(AttachedReads::isSmall);
    }

    /** Also absent if the request names no mailbox, or if its caller knows the change. */
    Optional<SinceResponse> changes(CatchUp request) {
        return unlessRefused(() -> changes(request, ModSeq.ZERO));
    }

    private Optional<SinceResponse> changes(CatchUp request, ModSeq own) {
        ModSeq since = NumberCodec.modSeq(request.getSince());
        if (request.getMailboxId() == 0 || !change.isAfter(since)) {
            return Optional.empty();
        }
        MailboxId mailbox = NumberCodec.mailboxId(request.getMailboxId());
        AccountOwner owner = access.withoutCheck(accountId);
        Optional<MailboxDelta> delta =
                owner.changes().ofMailboxInMemory(mailbox, since, own, change, actor());
        // After the delta, so that the rights are not older than the changes that it includes.
        Rights rights = owner.known().map(it -> rights(it, mailbox)).orElse(Rights.NONE);
        if (delta.isEmpty() || !rights.contains(Right.READ)) {
            return Optional.empty();
        }
        var response = SinceResponse.newBuilder().setDelta(DeltaCodec.encode(delta.get()));
        if (!isSmall(response.getDelta())) {
            return Optional.empty();
        }
        if (actor() instanceof Actor.Guest) {
            response.setRights(rights.toString());
        }
        if (request.getClaimRecent()) { // last, as a claim that is not sent is lost
            MailboxDelta claimed = owner.claimRecent(mailbox, delta.get());
            if (!claimed.equals(delta.get())) {
                response.setDelta(DeltaCodec.encode(claimed));
            }
        }
        return Optional.of(response.build());
    }

    private Actor actor() {
        return IdCodec.accountUse(accountId).actor();
    }

    private Rights rights(AccountState state, MailboxId mailbox) {
        Permissions permissions = access.permissions(accountId, state);
        return state.mailbox(mailbox).map(permissions::rightsOn).orElse(Rights.NONE);
    }

    private static boolean isSmall(Message part) {
        return part.getSerializedSize() <= MailboxLimits.ATTACHED_OCTETS;
    }

    private static <T> Optional<T> unlessRefused(Supplier<Optional<T>> read) {
        try {
            return read.get();
        } catch (MailException _) {
            return Optional.empty();
        }
    }
}
