package io.culver.imap.grpc;

import com.google.protobuf.ByteString;
import io.culver.imap.store.AfterStore;
import io.culver.imap.store.AppendSession;
import io.culver.imap.store.OpenMailbox;
import io.culver.model.AccountId;
import io.culver.model.CopyResult;
import io.culver.model.ExpungeResult;
import io.culver.model.FlagChange;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.MessageRows;
import io.culver.model.ModSeq;
import io.culver.model.StoreResult;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.model.UidValidity;
import io.culver.proto.ColumnCodec;
import io.culver.proto.FlagCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.ResultCodec;
import io.culver.proto.UidSetCodec;
import io.culver.proto.client.CallLimits;
import io.culver.proto.client.Calls;
import io.culver.proto.mailbox.v1.AppendRequest;
import io.culver.proto.mailbox.v1.CatchUp;
import io.culver.proto.mailbox.v1.CopyRequest;
import io.culver.proto.mailbox.v1.ExpungeRequest;
import io.culver.proto.mailbox.v1.ExpungeResponse;
import io.culver.proto.mailbox.v1.MaildropsGrpc;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.proto.mailbox.v1.MessagesGrpc.MessagesBlockingStub;
import io.culver.proto.mailbox.v1.MoveRequest;
import io.culver.proto.mailbox.v1.RemoveRequest;
import io.culver.proto.mailbox.v1.SinceResponse;
import io.culver.proto.mailbox.v1.StoreRequest;
import io.culver.proto.mailbox.v1.StoreResponse;
import io.grpc.Channel;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Changes the messages of one mailbox: STORE, EXPUNGE and deletion by POP3; also COPY, MOVE and
 * REPLACE if the target is in the same account.
 */
final class GrpcMessageWrites {
    private final AccountView view;
    private final ByteString accountId;
    private final Channel channel;
    private final Calls calls;
    private final MailboxId mailbox;
    private final Consumer<ModSeq> onSeen;
    private final Consumer<SinceResponse> onChanges;

    /**
     * Makes calls for this mailbox.
     *
     * @param onSeen receives the account's last change that each response includes
     * @param onChanges receives the changes in a response; without a delta if it has none
     */
    GrpcMessageWrites(
            AccountCalls service,
            MailboxId mailbox,
            Consumer<ModSeq> onSeen,
            Consumer<SinceResponse> onChanges) {
        this.view = service.view();
        this.accountId = service.id();
        this.channel = service.channel();
        this.calls = service.calls();
        this.mailbox = mailbox;
        this.onSeen = onSeen;
        this.onChanges = onChanges;
    }

    OpenMailbox.Stored store(
            UidSet uids,
            FlagChange change,
            Optional<ModSeq> unchangedSince,
            AfterStore next,
            Optional<CatchUp> catchUp) {
        var request =
                StoreRequest.newBuilder()
                        .setAccountId(accountId)
                        .setMailboxId(mailbox.value())
                        .setUids(UidSetCodec.encode(uids))
                        .setChange(FlagCodec.encode(change))
                        .setSilent(next.isSilent())
                        .setRows(encode(next.rows()));
        unchangedSince.ifPresent(since -> request.setUnchangedSince(since.value()));
        catchUp.ifPresent(request::setCatchUp);
        StoreResponse response =
                calls.change(
                        request,
                        it -> stub().store(it.build()),
                        it -> !UidSetCodec.decode(it.getChanged()).isEmpty());
        StoreResult result = ResultCodec.decode(response);
        onSeen.accept(result.modSeq());
        onChanges.accept(response.getChanges());
        if (!response.hasRows()) {
            return new OpenMailbox.Stored(result, Optional.empty());
        }
        onSeen.accept(NumberCodec.modSeq(response.getRows().getAt()));
        MessageRows rows = view.show(ColumnCodec.decode(response.getRows().getColumns()));
        return new OpenMailbox.Stored(result, Optional.of(rows));
    }

    private static StoreRequest.Rows encode(AfterStore.Rows rows) {
        return switch (rows) {
            case NONE -> StoreRequest.Rows.ROWS_UNSPECIFIED;
            case CHANGED -> StoreRequest.Rows.CHANGED;
            case ALL -> StoreRequest.Rows.ALL;
        };
    }

    ExpungeResult expunge(UidSet uids, UidSet downloaded, Optional<CatchUp> catchUp) {
        var request =
                ExpungeRequest.newBuilder()
                        .setAccountId(accountId)
                        .setMailboxId(mailbox.value())
                        .setUids(UidSetCodec.encode(uids))
                        .setDownloaded(UidSetCodec.encode(downloaded));
        catchUp.ifPresent(request::setCatchUp);
        ExpungeResponse response =
                calls.change(
                        request,
                        it -> stub().expunge(it.build()),
                        it -> !UidSetCodec.decode(it.getExpunged()).isEmpty());
        ExpungeResult result = ResultCodec.decode(response);
        onChanges.accept(response.getChanges());
        onSeen.accept(result.modSeq());
        return result;
    }

    void remove(UidValidity uidValidity, UidSet uids) {
        var request =
                RemoveRequest.newBuilder()
                        .setAccountId(accountId)
                        .setMailboxId(mailbox.value())
                        .setUidValidity(NumberCodec.encode(uidValidity))
                        .setUids(UidSetCodec.encode(uids));
        calls.change(
                request,
                it ->
                        Calls.within(CallLimits.CALL, MaildropsGrpc.newBlockingStub(channel))
                                .remove(it.build()));
    }

    CopyResult copy(UidSet uids, MailboxName target) {
        return transfer(uids, target, it -> ResultCodec.decode(stub().copy(it)));
    }

    CopyResult move(UidSet uids, UidSet downloaded, MailboxName target) {
        return transfer(
                uids, target, it -> ResultCodec.decode(stub().move(asMove(it, downloaded))));
    }

    /** COPY or MOVE within the account. */
    private CopyResult transfer(
            UidSet uids, MailboxName target, Function<CopyRequest, CopyResult> call) {
        var request =
                CopyRequest.newBuilder()
                        .setAccountId(accountId)
                        .setMailboxId(mailbox.value())
                        .setUids(UidSetCodec.encode(uids))
                        .setTarget(view.toStored(target).value());
        CopyResult result =
                calls.change(
                        request,
                        it -> call.apply(it.build()),
                        done -> !done.targetUids().isEmpty());
        onSeen.accept(result.modSeq());
        return result;
    }

    /** A MOVE has all fields of a COPY. */
    private static MoveRequest asMove(CopyRequest copy, UidSet downloaded) {
        var move = MoveRequest.newBuilder().setDownloaded(UidSetCodec.encode(downloaded));
        var type = MoveRequest.getDescriptor();
        copy.getAllFields()
                .forEach((field, value) ->
                        move.setField(type.findFieldByName(field.getName()), value));
        return move.build();
    }

    AppendSession replace(AccountId account, Uid uid, MailboxName target) {
        var start =
                AppendRequest.Start.newBuilder()
                        .setAccountId(accountId)
                        .setOpId(IdCodec.encode(calls.nextOpId()))
                        .setMailbox(view.toStored(target).value())
                        .setReplaced(
                                AppendRequest.Replaced.newBuilder()
                                        .setMailboxId(mailbox.value())
                                        .setUid(NumberCodec.encode(uid)))
                        .build();
        return new GrpcAppend(account, calls.append(channel, start), onChanges);
    }

    private MessagesBlockingStub stub() {
        return Calls.within(CallLimits.CALL, MessagesGrpc.newBlockingStub(channel));
    }
}
