package io.culver.simulation;

import io.culver.model.AccountId;
import io.culver.model.login.Identity;
import io.culver.proto.IdCodec;
import io.culver.proto.mailbox.v1.AuthenticateResponse;
import io.culver.proto.mailbox.v1.DirectoryGrpc;
import io.culver.proto.mailbox.v1.Grant;
import io.culver.proto.mailbox.v1.LogInRequest;
import io.culver.proto.mailbox.v1.LogInResponse;
import io.grpc.stub.StreamObserver;
import java.util.UUID;

/**
 * Accepts any login, for the only account. The real service hashes passwords on threads that the
 * simulation does not control.
 */
final class AcceptAnyPassword extends DirectoryGrpc.DirectoryImplBase {
    static final AccountId ACCOUNT = new AccountId(new UUID(1, 1));

    /** Grants become due by real time, which must not change a run. */
    private static final Grant NEVER_DUE = Grant.newBuilder().setSeconds(Integer.MAX_VALUE).build();

    @Override
    public void logIn(LogInRequest request, StreamObserver<LogInResponse> response) {
        var accepted =
                AuthenticateResponse.newBuilder()
                        .setAccountId(IdCodec.encode(ACCOUNT))
                        .setUser(request.getLogin())
                        .setCredential(Identity.PASSWORD)
                        .setGrant(NEVER_DUE);
        response.onNext(LogInResponse.newBuilder().setAccepted(accepted).build());
        response.onCompleted();
    }
}
