package io.culver.proto;

import com.google.protobuf.ByteString;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.model.login.Credential;
import io.culver.model.login.Identity;
import io.culver.model.login.LoginClient;
import io.culver.model.login.LoginRequest;
import io.culver.model.login.ScramChallenge;
import io.culver.proto.mailbox.v1.AuthenticateResponse;
import io.culver.proto.mailbox.v1.BeginScramRequest;
import io.culver.proto.mailbox.v1.BeginScramResponse;
import io.culver.proto.mailbox.v1.LogInRequest;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;

/** Logins. */
public final class LoginCodec {
    private LoginCodec() {}

    public static LogInRequest encode(LoginRequest login) {
        Credential credential = login.credential();
        var message =
                LogInRequest.newBuilder()
                        .setMethod(credential.method())
                        .setLogin(encode(credential.user()))
                        .setActingFor(encode(login.actingFor()))
                        .setClient(encode(login.client()));
        credential.parts().forEach(part -> message.addParts(ByteString.copyFrom(part.reveal())));
        login.attempt()
                .ifPresent(it ->
                        message.setAttempt(ThrottleCodec.encode(it))
                                .setLimits(ThrottleCodec.encode(it.limits())));
        return message.build();
    }

    public static LoginRequest decode(LogInRequest message) {
        Optional<LoginName> user = optionalName(message.getLogin());
        List<Secret> parts =
                message.getPartsList().stream().map(it -> Secret.of(it.toByteArray())).toList();
        var login =
                new LoginRequest(
                        Malformed.unless(
                                () -> new Credential(message.getMethod(), user, parts),
                                "name of the login method"),
                        optionalName(message.getActingFor()),
                        decode(message.getClient()));
        return message.hasAttempt()
                ? login.throttledAs(ThrottleCodec.decode(message.getAttempt(), message.getLimits()))
                : login;
    }

    static String encode(Optional<LoginName> name) {
        return name.map(LoginName::value).orElse("");
    }

    private static Optional<LoginName> optionalName(String name) {
        return name.isEmpty() ? Optional.empty() : Optional.of(NameCodec.loginName(name));
    }

    static io.culver.proto.mailbox.v1.LoginClient encode(LoginClient client) {
        return io.culver.proto.mailbox.v1.LoginClient.newBuilder()
                .setAddress(ByteString.copyFrom(client.address().getAddress()))
                .setMechanism(client.mechanism())
                .setTls(client.tls())
                .setProgram(client.program())
                .build();
    }

    static LoginClient decode(io.culver.proto.mailbox.v1.LoginClient message) {
        return new LoginClient(
                address(message.getAddress()),
                message.getMechanism(),
                message.getTls(),
                message.getProgram());
    }

    static InetAddress address(ByteString octets) {
        try {
            return InetAddress.getByAddress(octets.toByteArray());
        } catch (UnknownHostException wrongLength) {
            throw Malformed.refusal("address of the client");
        }
    }

    public static AuthenticateResponse encode(Identity identity) {
        return AuthenticateResponse.newBuilder()
                .setAccountId(IdCodec.encode(identity.account()))
                .setUser(identity.user().value())
                .setCredential(identity.credential())
                .setServerProof(OctetsCodec.encode(identity.serverProof()))
                .setReadOnly(identity.isReadOnly())
                .build();
    }

    /** Decodes who has logged in. */
    public static Identity decode(AuthenticateResponse message) {
        return new Identity(
                        IdCodec.accountId(message.getAccountId()),
                        NameCodec.loginName(message.getUser()),
                        message.getCredential())
                .withReadOnly(message.getReadOnly())
                .withServerProof(OctetsCodec.decode(message.getServerProof()));
    }

    public static BeginScramRequest encode(LoginName user) {
        return BeginScramRequest.newBuilder().setLogin(user.value()).build();
    }

    public static LoginName decode(BeginScramRequest message) {
        return NameCodec.loginName(message.getLogin());
    }

    public static BeginScramResponse encode(ScramChallenge challenge) {
        return BeginScramResponse.newBuilder()
                .setSalt(OctetsCodec.encode(challenge.salt()))
                .setIterations(challenge.iterations())
                .setNonce(challenge.nonce())
                .build();
    }

    public static ScramChallenge decode(BeginScramResponse message) {
        return new ScramChallenge(
                OctetsCodec.decode(message.getSalt()), message.getIterations(), message.getNonce());
    }
}
