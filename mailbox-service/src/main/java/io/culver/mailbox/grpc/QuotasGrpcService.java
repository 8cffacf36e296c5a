package io.culver.mailbox.grpc;

import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.AccountId;
import io.culver.model.Quota;
import io.culver.model.QuotaResource;
import io.culver.proto.IdCodec;
import io.culver.proto.mailbox.v1.HasRoomRequest;
import io.culver.proto.mailbox.v1.HasRoomResponse;
import io.culver.proto.mailbox.v1.QuotasGrpc;
import io.culver.proto.server.Unary;
import io.grpc.stub.StreamObserver;

/**
 * The gRPC service {@code culver.mailbox.v1.Quotas}. Like a delivery, it needs only the outline.
 */
public final class QuotasGrpcService extends QuotasGrpc.QuotasImplBase {
    private final AccountOwners owners;

    public QuotasGrpcService(AccountOwners owners) {
        this.owners = owners;
    }

    @Override
    public void hasRoom(HasRoomRequest request, StreamObserver<HasRoomResponse> response) {
        AccountId account = IdCodec.accountId(request.getAccountId());
        Quota quota = owners.owner(account).quota();
        boolean hasRoom =
                fits(quota, QuotaResource.MESSAGE, 1)
                        && fits(quota, QuotaResource.STORAGE, Math.max(1, request.getOctets()));
        Unary.answer(response, HasRoomResponse.newBuilder().setHasRoom(hasRoom).build());
    }

    private static boolean fits(Quota quota, QuotaResource resource, long more) {
        long used = quota.usage().getOrDefault(resource, 0L);
        return quota.limits().of(resource).map(limit -> more <= limit - used).orElse(true);
    }
}
