package io.culver.imap.extension.scram;

import io.culver.imap.protocol.Claim;
import io.culver.model.LoginName;
import io.culver.model.Octets;
import io.culver.model.Secret;
import io.culver.model.login.Credential;
import io.culver.model.login.Identity;
import io.culver.model.login.LoginClient;
import io.culver.model.login.LoginRequest;
import java.util.Base64;
import java.util.Optional;

/**
 * A proof that the client knows a password.
 *
 * @param message {@code AuthMessage}, which the proof is computed from
 * @param proof in base64
 */
record ScramClaim(String actingFor, LoginName login, String nonce, String message, String proof)
        implements Claim {

    @Override
    public String user() {
        return login.value();
    }

    @Override
    public Optional<Secret> guessable() {
        return Optional.of(Secret.of(proof));
    }

    @Override
    public LoginRequest toRequest(LoginClient client) {
        var credential = Credential.scram(login, nonce, message, decoded());
        return new LoginRequest(credential, Claim.actingFor(actingFor), client);
    }

    private Octets decoded() {
        try {
            return Octets.wrap(Base64.getDecoder().decode(proof));
        } catch (IllegalArgumentException notBase64) {
            throw Claim.failure("Malformed SCRAM message");
        }
    }

    /** {@code verifier = "v=" base64} RFC 5802 §7 */
    @Override
    public Optional<String> finalChallenge(Identity identity) {
        return Optional.of(
                "v=" + Base64.getEncoder().encodeToString(identity.serverProof().toArray()));
    }
}
