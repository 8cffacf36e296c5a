package io.culver.perf.remote;

import io.culver.file.PrivateFiles;
import io.culver.perf.day.Login;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The secret from which the names and passwords of a run's accounts follow. Their domain is random
 * and below {@code .invalid} (RFC 2606 §2), so no key can name the account of a real user.
 */
final class RunKey {
    private static final Pattern LINE =
            Pattern.compile("culver-load ([0-9a-f]{64}) ([1-9]\\d{0,7})");
    private static final int SECRET_OCTETS = 32;
    private static final int DOMAIN_OCTETS = 8;
    private static final int PASSWORD_OCTETS = 16;

    private final byte[] secret;
    private final int accounts;
    private final String domain;

    private RunKey(byte[] secret, int accounts) {
        this.secret = secret;
        this.accounts = accounts;
        this.domain = "load-" + derive("domain", DOMAIN_OCTETS) + ".invalid";
    }

    /** Makes a key, and writes it to a new file that only its owner can read. */
    static RunKey create(Path file, int accounts) {
        if (Files.exists(file)) {
            throw new CannotRun(
                    file
                            + " exists: remove its accounts with --clean, or name another file with --key");
        }
        byte[] secret = new byte[SECRET_OCTETS];
        new SecureRandom().nextBytes(secret);
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            PrivateFiles.write(
                    file,
                    "culver-load " + HexFormat.of().formatHex(secret) + " " + accounts + "\n");
        } catch (IOException e) {
            throw new CannotRun("cannot write the key " + file + ": " + e, e);
        }
        return new RunKey(secret, accounts);
    }

    static RunKey read(Path file) {
        if (!Files.isRegularFile(file)) {
            throw new CannotRun(
                    "there is no key " + file + ": --prepare makes one, and --key names it");
        }
        try {
            Matcher line =
                    LINE.matcher(Files.readString(file, StandardCharsets.ISO_8859_1).strip());
            if (!line.matches()) {
                throw new CannotRun(file + " is not the key of a load test");
            }
            return new RunKey(
                    HexFormat.of().parseHex(line.group(1)), Integer.parseInt(line.group(2)));
        } catch (IOException e) {
            throw new CannotRun("cannot read the key " + file + ": " + e, e);
        }
    }

    int accounts() {
        return accounts;
    }

    String domain() {
        return domain;
    }

    Login login(int number) {
        return new Login(
                "load" + number + "@" + domain, derive("password " + number, PASSWORD_OCTETS));
    }

    /** The accounts of one part. */
    List<Login> logins(Part part) {
        return IntStream.iterate(part.index(), it -> it < accounts, it -> it + part.count())
                .mapToObj(this::login)
                .toList();
    }

    /** Whether this is the name of one of the run's accounts. */
    boolean names(String login) {
        Matcher name =
                Pattern.compile("load(0|[1-9]\\d{0,7})@" + Pattern.quote(domain)).matcher(login);
        return name.matches() && Integer.parseInt(name.group(1)) < accounts;
    }

    private String derive(String purpose, int octets) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(secret, mac.getAlgorithm()));
            return HexFormat.of()
                    .formatHex(mac.doFinal(purpose.getBytes(StandardCharsets.US_ASCII)), 0, octets);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no HMAC", e);
        }
    }
}
