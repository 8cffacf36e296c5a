package io.culver.proto;

import io.culver.model.Secret;
import io.culver.model.login.Credential;
import io.culver.model.login.LoginClient;
import io.culver.model.login.LoginRequest;
import io.culver.proto.mailbox.v1.AuthenticateRequest;
import io.culver.proto.mailbox.v1.ScramProof;
import java.net.InetAddress;

/** Logins by {@code Authenticate}, for front ends up to version 0.2. It gets no new methods. */
public final class AuthenticateCodec {
    /** Front ends of version 0.1 do not describe the client. */
    private static final LoginClient UNKNOWN =
            new LoginClient(InetAddress.getLoopbackAddress(), "", "", "");

    private AuthenticateCodec() {}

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
