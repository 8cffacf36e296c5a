package io.culver.transfer.grpc;

import io.culver.model.AccountId;
import io.culver.proto.IdCodec;
import io.culver.proto.mailbox.v1.FollowingGrpc;
import io.culver.proto.mailbox.v1.SealPasswordRequest;
import io.grpc.Channel;
import java.time.Duration;

/** Asks a node to encrypt the password that an account has at its old server. */
public final class PasswordSealing {
    private PasswordSealing() {}

    public static String seal(Channel node, AccountId account, String password) {
        var request =
                SealPasswordRequest.newBuilder()
                        .setAccountId(IdCodec.encode(account))
                        .setPassword(password);
        return FollowingGrpc.newBlockingStub(node)
                .withDeadlineAfter(Duration.ofMinutes(1))
                .sealPassword(request.build())
                .getPassword();
    }
}
