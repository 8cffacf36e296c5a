package io.culver.accounts.grpc;

import io.culver.accounts.history.LoginHistory;
import io.culver.accounts.login.Authenticator;
import io.culver.accounts.throttle.Throttle;
import io.culver.model.login.Identity;
import io.culver.model.login.LoginAttempt;
import io.culver.model.login.LoginDelay;
import io.culver.model.login.LoginRequest;
import io.culver.proto.LoginCodec;
import io.culver.proto.SenderCodec;
import io.culver.proto.ThrottleCodec;
import io.culver.proto.mailbox.v1.BeginScramRequest;
import io.culver.proto.mailbox.v1.BeginScramResponse;
import io.culver.proto.mailbox.v1.LogInRequest;
import io.culver.proto.mailbox.v1.SenderLogInResponse;
import io.culver.proto.mailbox.v1.SubmissionGrpc;
import io.culver.proto.server.Unary;
import io.grpc.stub.StreamObserver;

/** The gRPC service {@code culver.mailbox.v1.Submission}. It has no means to issue a grant. */
public final class SubmissionGrpcService extends SubmissionGrpc.SubmissionImplBase {
    private final Throttle throttle;
    private final Authenticator authenticator;
    private final LoginHistory logins;

    public SubmissionGrpcService(
            Throttle throttle, Authenticator authenticator, LoginHistory logins) {
        this.throttle = throttle;
        this.authenticator = authenticator;
        this.logins = logins;
    }

    @Override
    public void logIn(LogInRequest request, StreamObserver<SenderLogInResponse> response) {
        Unary.answer(response, logIn(LoginCodec.decode(request).sending(), request.getWaited()));
    }

    private SenderLogInResponse logIn(LoginRequest login, boolean hasWaited) {
        if (login.attempt().isEmpty()) {
            return check(login);
        }
        LoginAttempt attempt = login.attempt().get();
        LoginDelay delay = hasWaited ? LoginDelay.NONE : throttle.begin(attempt);
        return delay.isNone()
                ? attempt.check(() -> check(login), outcome -> throttle.end(attempt, outcome))
                : SenderLogInResponse.newBuilder().setDelay(ThrottleCodec.encode(delay)).build();
    }

    private SenderLogInResponse check(LoginRequest login) {
        Identity identity = logins.record(login, authenticator::authenticate);
        return SenderLogInResponse.newBuilder().setAccepted(SenderCodec.encode(identity)).build();
    }

    @Override
    public void beginScram(BeginScramRequest request, StreamObserver<BeginScramResponse> response) {
        Unary.answer(
                response, LoginCodec.encode(authenticator.beginScram(LoginCodec.decode(request))));
    }
}
