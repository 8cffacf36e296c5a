package io.culver.lmtp.grpc;

import io.culver.lmtp.auth.Senders;
import io.culver.model.LoginName;
import io.culver.model.login.LoginRequest;
import io.culver.model.login.ScramChallenge;
import io.culver.proto.LoginCodec;
import io.culver.proto.SenderCodec;
import io.culver.proto.ThrottleCodec;
import io.culver.proto.client.CallLimits;
import io.culver.proto.client.Calls;
import io.culver.proto.mailbox.v1.BeginScramRequest;
import io.culver.proto.mailbox.v1.BeginScramResponse;
import io.culver.proto.mailbox.v1.LogInRequest;
import io.culver.proto.mailbox.v1.SenderLogInResponse;
import io.culver.proto.mailbox.v1.SubmissionGrpc;
import io.culver.proto.routing.Nodes;
import java.util.function.Function;

/** Logins by the service {@code Submission}. Never by {@code Directory}, which issues grants. */
public final class GrpcSenders implements Senders {
    private final Nodes nodes;
    private final Calls calls;

    public GrpcSenders(Nodes nodes, Calls calls) {
        this.nodes = nodes;
        this.calls = calls;
    }

    @Override
    public Senders.Result logIn(LoginRequest login, boolean hasWaited) {
        LogInRequest request = LoginCodec.encode(login).toBuilder().setWaited(hasWaited).build();
        SenderLogInResponse response = call(login.routingKey(), it -> it.logIn(request));
        return response.hasDelay()
                ? new Senders.Held(ThrottleCodec.decode(response.getDelay()))
                : new Senders.Accepted(SenderCodec.decode(response.getAccepted()));
    }

    @Override
    public ScramChallenge beginScram(LoginName user) {
        BeginScramRequest request = LoginCodec.encode(user);
        BeginScramResponse response = call(user.value(), it -> it.beginScram(request));
        return LoginCodec.decode(response);
    }

    private <T> T call(String key, Function<SubmissionGrpc.SubmissionBlockingStub, T> method) {
        return calls.read(() -> method.apply(at(key)));
    }

    private SubmissionGrpc.SubmissionBlockingStub at(String key) {
        return Calls.within(CallLimits.CALL, SubmissionGrpc.newBlockingStub(nodes.ofKey(key)));
    }
}
