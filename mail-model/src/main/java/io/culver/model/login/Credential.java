package io.culver.model.login;

import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.Secret;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a client gives to prove who its user is. Only the mechanism that reads it and the login
 * method that checks it know what its parts mean.
 *
 * @param method the name of that method: up to 32 lower-case letters and digits
 * @param user empty if only the check finds the user
 */
public record Credential(String method, Optional<LoginName> user, List<Secret> parts) {
    /** A password, for LOGIN and for the mechanisms that send it as it is. */
    public static final String PASSWORD = Identity.PASSWORD;

    /** An access token of an identity provider, for OAUTHBEARER and XOAUTH2. RFC 7628 §3.1 */
    public static final String TOKEN = Identity.TOKEN;

    /** A client certificate whose key the client has proved to have, for EXTERNAL. RFC 4422 §A */
    public static final String CERTIFICATE = Identity.CERTIFICATE;

    /** A proof that the client knows the password. RFC 5802 §3 */
    public static final String SCRAM = "scram";

    /** What the front end has found to be wrong. It is throttled as any wrong password. */
    public static final String WRONG = "wrong";

    private static final Pattern METHOD = Pattern.compile("[a-z][a-z0-9]{0,31}");

    public Credential {
        if (!METHOD.matcher(method).matches()) {
            throw new IllegalArgumentException("not the name of a login method");
        }
        parts = List.copyOf(parts);
    }

    public static Credential password(LoginName user, Secret password) {
        return new Credential(PASSWORD, Optional.of(user), List.of(password));
    }

    public static Credential token(Secret token) {
        return new Credential(TOKEN, Optional.empty(), List.of(token));
    }

    /** A chain of certificates in DER, beginning with the client's own. */
    public static Credential certificate(List<Octets> chain) {
        List<Secret> parts = chain.stream().map(it -> Secret.of(it.toArray())).toList();
        return new Credential(CERTIFICATE, Optional.empty(), parts);
    }

    /**
     * The end of a login by SCRAM.
     *
     * @param nonce that of the {@link ScramChallenge}
     * @param message what the proof is about ({@code AuthMessage}); it contains the nonce
     */
    public static Credential scram(LoginName user, String nonce, String message, Octets proof) {
        return new Credential(
                SCRAM,
                Optional.of(user),
                List.of(Secret.of(nonce), Secret.of(message), Secret.of(proof.toArray())));
    }

    /** A credential that is refused with this reason for the log. */
    public static Credential wrong(String reason) {
        return new Credential(WRONG, Optional.empty(), List.of(Secret.of(reason)));
    }

    /** The user, for methods that need one. Fails with {@code INVALID} if there is none. */
    public LoginName requireUser() {
        return user.orElseThrow(
                () -> new MailException(MailError.INVALID, "The credential has no user"));
    }

    /** Fails with {@code INVALID} if there is no such part. */
    public Secret part(int index) {
        if (index >= parts.size()) {
            throw new MailException(MailError.INVALID, "The credential has too few parts");
        }
        return parts.get(index);
    }

    /** A {@link #part} as UTF-8. */
    public String text(int index) {
        return new String(part(index).reveal(), StandardCharsets.UTF_8);
    }

    /** The refusal by a node that has no method for this credential. */
    public MailException refusal() {
        String name = Character.toUpperCase(method.charAt(0)) + method.substring(1);
        return new MailException(
                MailError.AUTHENTICATION_FAILED,
                method.equals(WRONG) ? text(0) : name + "s are not accepted");
    }
}
