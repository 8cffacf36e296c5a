package io.culver.mailbox.grpc;

import io.culver.mailbox.domain.Answer;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.maildrop.AccountUidls;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.sharing.Guests;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Uidls;
import io.culver.proto.IdCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.UidSetCodec;
import io.culver.proto.UidlsCodec;
import io.culver.proto.mailbox.v1.MaildropsGrpc;
import io.culver.proto.mailbox.v1.RemoveRequest;
import io.culver.proto.mailbox.v1.RemoveResponse;
import io.culver.proto.mailbox.v1.UidlsRequest;
import io.culver.proto.mailbox.v1.UidlsResponse;
import io.culver.proto.server.Unary;
import io.grpc.stub.StreamObserver;

/** The gRPC service {@code culver.mailbox.v1.Maildrops}. */
public final class MaildropsGrpcService extends MaildropsGrpc.MaildropsImplBase {
    private final AccountAccess access;
    private final AccountUidls uidls;
    private final Streaming streaming;

    public MaildropsGrpcService(
            AccountOwners owners, Guests guests, AccountUidls uidls, Streaming streaming) {
        this.access = new AccountAccess(owners, guests);
        this.uidls = uidls;
        this.streaming = streaming;
    }

    @Override
    public void uidls(UidlsRequest request, StreamObserver<UidlsResponse> responses) {
        AccountId account = IdCodec.accountId(request.getAccountId());
        streaming.answer(
                responses, false, out -> uidls.read(account, part -> out.accept(encode(part))));
    }

    private static UidlsResponse encode(Uidls part) {
        return UidlsResponse.newBuilder().setUidls(UidlsCodec.encode(part)).build();
    }

    @Override
    public void remove(RemoveRequest request, StreamObserver<RemoveResponse> response) {
        var change =
                new Request.RemoveMessages(
                        NumberCodec.mailboxId(request.getMailboxId()),
                        NumberCodec.uidValidity(request.getUidValidity()),
                        UidSetCodec.decode(request.getUids()));
        if (IdCodec.accountUse(request.getAccountId()).actor() instanceof Actor.Guest) {
            throw new MailException(MailError.PERMISSION_DENIED, "Permission denied");
        }
        access.execute(request.getAccountId(), request, change, Answer.Expunged.class);
        Unary.answer(response, RemoveResponse.getDefaultInstance());
    }
}
