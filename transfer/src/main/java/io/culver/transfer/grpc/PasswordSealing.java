package io.culver.transfer.grpc;

import io.culver.model.AccountId;
import io.culver.proto.IdCodec;
import io.culver.proto.mailbox.v1.FollowingGrpc;
import io.culver.proto.mailbox.v1.SealPasswordRequest;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;

/** Asks a node to encrypt the password that an account has at its old server. */
public final class PasswordSealing {
    private PasswordSealing() {}

    /** Returns the sealed password, or the same one if the node cannot seal it. */
    public static String seal(Channel node, AccountId account, String password) {
        var request =
                SealPasswordRequest.newBuilder()
                        .setAccountId(IdCodec.encode(account))
                        .setPassword(password);
        try {
            return FollowingGrpc.newBlockingStub(node)
                    .withDeadlineAfter(Duration.ofMinutes(1))
                    .sealPassword(request.build())
                    .getPassword();
        } catch (StatusRuntimeException failure) {
            if (failure.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
                return password; // a node before 0.6
            }
            throw failure;
        }
    }
}
