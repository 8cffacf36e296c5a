package io.culver.standalone.kubernetes;

import io.culver.proto.trust.ProcessRole;
import io.culver.standalone.server.CertificateAuthority;
import io.culver.standalone.server.SelfSignedCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Makes the keys of a trial, unless it has some. They are one secret, so an interruption leaves all
 * or none.
 */
public final class TrialSecret {
    private static final String NAME = "culver-trial";

    private TrialSecret() {}

    public static void main(String[] arguments)
            throws InterruptedException, GeneralSecurityException {
        try {
            System.out.println(
                    ensure(KubernetesApi.ofThisPod(), Files.createTempDirectory("culver-")));
        } catch (IOException failure) {
            System.err.println(
                    "culver: "
                            + Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
            System.exit(1);
        }
    }

    static String ensure(KubernetesApi api, Path directory)
            throws IOException, InterruptedException {
        if (api.find("secrets/mailbox-certificate").isPresent()) {
            throw new IOException(
                    "trial=true is refused: this namespace has a production installation (the secret mailbox-certificate)");
        }
        if (api.find("secrets/" + NAME).isPresent()) {
            return "the secret " + NAME + " stays";
        }
        if (api.find("persistentvolumeclaims/data-cassandra-0").isPresent()) {
            throw new IOException(
                    "the secret "
                            + NAME
                            + " is missing, but its mail is in the volume claim data-cassandra-0: restore the secret, or delete the claim");
        }
        api.create(
                "secrets", Map.of("metadata", Map.of("name", NAME), "stringData", keys(directory)));
        return "the secret " + NAME + " is created";
    }

    private static Map<String, String> keys(Path directory) throws IOException {
        Instant now = Clock.systemUTC().instant();
        Map<String, String> keys = new HashMap<>();
        var authority = CertificateAuthority.in(directory, now);
        keys.put("ca.crt", Files.readString(directory.resolve("authority.pem")));
        for (ProcessRole role : ProcessRole.values()) {
            Path own = directory.resolve(role.toString());
            authority.issue(own, role, "");
            keys.put(role + ".crt", Files.readString(own.resolve("certificate.pem")));
            keys.put(role + ".key", Files.readString(own.resolve("key.pem")));
        }
        var forClients = SelfSignedCertificate.in(directory, now);
        keys.put("imap.crt", Files.readString(forClients.certificate()));
        keys.put("imap.key", Files.readString(forClients.key()));
        byte[] key = new byte[32];
        new SecureRandom().nextBytes(key);
        keys.put("credential-keys", Base64.getEncoder().encodeToString(key) + "\n");
        return keys;
    }
}
