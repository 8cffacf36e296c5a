package io.culver.transfer.grpc;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.proto.IdCodec;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.AdministrationGrpc;
import io.culver.proto.mailbox.v1.FindAccountRequest;
import io.grpc.Channel;

/** A mailbox service, by a channel that has its operator's token. */
public record RemoteService(Channel channel) implements ServiceConnection {
    @Override
    public AccountId findAccount(LoginName login) {
        var request = FindAccountRequest.newBuilder().setLogin(login.value()).build();
        var calls =
                AdministrationGrpc.newBlockingStub(channel)
                        .withDeadlineAfter(ServiceCalls.DEADLINE);
        return IdCodec.accountId(
                ServiceCalls.read(() -> calls.findAccount(request)).getAccountId());
    }
}
