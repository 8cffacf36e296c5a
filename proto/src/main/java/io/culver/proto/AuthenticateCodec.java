package io.culver.proto;

import com.google.protobuf.ByteString;
import io.culver.model.Secret;
import io.culver.model.login.Credential;
import io.culver.model.login.LoginClient;
import io.culver.model.login.LoginRequest;
import io.culver.proto.mailbox.v1.AuthenticateRequest;
import io.culver.proto.mailbox.v1.ScramProof;
import java.net.InetAddress;

/** Logins by {@code Authenticate}, for processes up to version 0.2. It gets no new methods. */
public final class AuthenticateCodec {
    /** Front ends of version 0.1 do not describe the client. */
    private static final LoginClient UNKNOWN =
            new LoginClient(InetAddress.getLoopbackAddress(), "", "", "");

    private AuthenticateCodec() {}

    /** Fails with {@code AUTHENTICATION_FAILED} for a method that these versions do not have. */
    public static AuthenticateRequest encode(LoginRequest login) {
        Credential credential = login.credential();
        var message =
                AuthenticateRequest.newBuilder()
                        .setLogin(LoginCodec.encode(credential.user()))
                        .setActingFor(LoginCodec.encode(login.actingFor()))
                        .setClient(LoginCodec.encode(login.client()));
        switch (credential.method()) {
            case Credential.PASSWORD -> message.setPassword(encode(credential.part(0)));
            case Credential.TOKEN -> message.setToken(encode(credential.part(0)));
            case Credential.SCRAM ->
                    message.setScram(
                            ScramProof.newBuilder()
                                    .setNonce(credential.text(0))
                                    .setMessage(credential.text(1))
                                    .setProof(encode(credential.part(2))));
            case Credential.CERTIFICATE ->
                    credential.parts().forEach(it -> message.addCertificates(encode(it)));
            default -> throw credential.refusal();
        }
        return message.build();
    }

    private static ByteString encode(Secret part) {
        return ByteString.copyFrom(part.reveal());
    }

    public static LoginRequest decode(AuthenticateRequest message) {
        return new LoginRequest(
                credential(message),
                LoginCodec.optionalName(message.getActingFor()),
                message.hasClient() ? LoginCodec.decode(message.getClient()) : UNKNOWN);
    }

    private static Credential credential(AuthenticateRequest message) {
        if (message.getCertificatesCount() > 0) {
            return Credential.certificate(
                    message.getCertificatesList().stream().map(OctetsCodec::decode).toList());
        }
        if (message.hasScram()) {
            ScramProof scram = message.getScram();
            return Credential.scram(
                    NameCodec.loginName(message.getLogin()),
                    scram.getNonce(),
                    scram.getMessage(),
                    OctetsCodec.decode(scram.getProof()));
        }
        return message.getToken().isEmpty()
                ? Credential.password(
                        NameCodec.loginName(message.getLogin()),
                        Secret.of(message.getPassword().toByteArray()))
                : Credential.token(Secret.of(message.getToken().toByteArray()));
    }
}
