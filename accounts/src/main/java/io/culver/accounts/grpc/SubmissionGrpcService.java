package io.culver.accounts.grpc;

import io.culver.accounts.access.LoginBasis;
import io.culver.accounts.history.LoginHistory;
import io.culver.accounts.login.Authenticator;
import io.culver.accounts.session.MtaLogins;
import io.culver.accounts.throttle.Throttle;
import io.culver.model.Optionals;
import io.culver.model.login.Identity;
import io.culver.model.login.LoginAttempt;
import io.culver.model.login.LoginDelay;
import io.culver.model.login.LoginRequest;
import io.culver.proto.LoginCodec;
import io.culver.proto.NameCodec;
import io.culver.proto.SenderCodec;
import io.culver.proto.ThrottleCodec;
import io.culver.proto.mailbox.v1.BeginScramRequest;
import io.culver.proto.mailbox.v1.BeginScramResponse;
import io.culver.proto.mailbox.v1.CheckLoginRequest;
import io.culver.proto.mailbox.v1.CheckLoginResponse;
import io.culver.proto.mailbox.v1.LogInRequest;
import io.culver.proto.mailbox.v1.SenderLogInResponse;
import io.culver.proto.mailbox.v1.SubmissionGrpc;
import io.culver.proto.server.Unary;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The gRPC service {@code culver.mailbox.v1.Submission}. It has no means to issue a grant. */
public final class SubmissionGrpcService extends SubmissionGrpc.SubmissionImplBase {
    private final Throttle throttle;
    private final Authenticator authenticator;
    private final LoginHistory logins;
    private final MtaLogins accepted;

    public SubmissionGrpcService(
            Throttle throttle,
            Authenticator authenticator,
            LoginHistory logins,
            MtaLogins accepted) {
        this.throttle = throttle;
        this.authenticator = authenticator;
        this.logins = logins;
        this.accepted = accepted;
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
        List<LoginBasis> basis = new ArrayList<>(1);
        Identity identity =
                logins.record(login, it -> authenticator.authenticate(it, _ -> {}, basis::add));
        accepted.record(identity, basis.getFirst(), login.client().address());
        return SenderLogInResponse.newBuilder().setAccepted(SenderCodec.encode(identity)).build();
    }

    @Override
    public void checkLogin(CheckLoginRequest request, StreamObserver<CheckLoginResponse> response) {
        boolean hasEnded =
                accepted.haveEnded(
                        NameCodec.loginName(request.getUser()), address(request.getClient()));
        Unary.answer(response, CheckLoginResponse.newBuilder().setHasEnded(hasEnded).build());
    }

    /** Postfix writes {@code unknown} if it has none. */
    private static Optional<InetAddress> address(String text) {
        return Optionals.ifValid(() -> InetAddress.ofLiteral(text.replaceFirst("%.*", "")));
    }

    @Override
    public void beginScram(BeginScramRequest request, StreamObserver<BeginScramResponse> response) {
        Unary.answer(
                response, LoginCodec.encode(authenticator.beginScram(LoginCodec.decode(request))));
    }
}
