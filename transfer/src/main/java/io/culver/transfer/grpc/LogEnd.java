package io.culver.transfer.grpc;

import io.culver.model.AccountId;
import io.culver.model.Lives;
import io.culver.model.ModSeq;
import io.culver.proto.IdCodec;
import io.culver.proto.LifeCodec;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.AdministrationGrpc;
import io.culver.proto.mailbox.v1.ShowLivesRequest;
import io.culver.proto.mailbox.v1.ShowLivesResponse;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Optional;

/** How far an account's log reaches, for callers that remember what they have stored in it. */
public record LogEnd(ModSeq last, Lives lives, boolean isHeld) {
    /** Absent if the service is of a version before 0.4. */
    public static Optional<LogEnd> read(ServiceConnection client, AccountId account) {
        var request = ShowLivesRequest.newBuilder().setAccountId(IdCodec.encode(account)).build();
        try {
            ShowLivesResponse response =
                    ServiceCalls.read(() ->
                            AdministrationGrpc.newBlockingStub(client.channel())
                                    .withDeadlineAfter(ServiceCalls.DEADLINE)
                                    .showLives(request));
            return Optional.of(
                    new LogEnd(
                            new ModSeq(response.getLast()),
                            LifeCodec.decode(response.getLivesList()),
                            response.getIsHeld()));
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /**
     * Whether what was stored up to this change is still in the account's history.
     *
     * @param change absent if an earlier version did not record it
     */
    public boolean has(Optional<ModSeq> change) {
        return change.map(it -> !it.isAfter(last) && !lives.skip(it))
                .orElse(lives.equals(Lives.FIRST));
    }
}
