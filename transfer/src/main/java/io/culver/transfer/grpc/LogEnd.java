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
import java.util.Optional;

/** How far an account's log reaches, for callers that remember what they have stored in it. */
public record LogEnd(ModSeq last, Lives lives, boolean isHeld) {
    public static LogEnd read(ServiceConnection client, AccountId account) {
        var request = ShowLivesRequest.newBuilder().setAccountId(IdCodec.encode(account)).build();
        var calls =
                AdministrationGrpc.newBlockingStub(client.channel())
                        .withDeadlineAfter(ServiceCalls.DEADLINE);
        ShowLivesResponse response = ServiceCalls.read(() -> calls.showLives(request));
        return new LogEnd(
                new ModSeq(response.getLast()),
                LifeCodec.decode(response.getLivesList()),
                response.getIsHeld());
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
