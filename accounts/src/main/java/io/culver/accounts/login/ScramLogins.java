package io.culver.accounts.login;

import io.culver.accounts.access.ExtraCredential;
import io.culver.accounts.access.ExtraCredential.ScramKeys;
import io.culver.accounts.access.ExtraCredential.SecondFactor;
import io.culver.accounts.credential.CredentialRepository;
import io.culver.accounts.credential.ScramNonces;
import io.culver.accounts.credential.ScramSha256;
import io.culver.accounts.limits.AccountLimits;
import io.culver.accounts.password.OpaqueString;
import io.culver.accounts.password.Passwords;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.Secret;
import io.culver.model.login.Credential;
import io.culver.model.login.Identity;
import io.culver.model.login.ScramChallenge;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logins by SCRAM-SHA-256: the client proves that it knows the password, without sending it. For
 * that, keys are stored that only the password yields. RFC 5802 §3
 */
public final class ScramLogins {
    private static final Logger log = LoggerFactory.getLogger(ScramLogins.class);

    /** Has the keys that stand for those of unknown users. All nodes share them. */
    private static final AccountId NOBODY = new AccountId(new UUID(0, 0));

    private static final Octets NO_HASH = Octets.EMPTY;
    private static final int SALT = 16;
    private static final int KEY = 32;

    private final boolean isEnabled;
    private final AccountDirectory directory;
    private final Passwords passwords;
    private final CredentialRepository credentials;
    private final Clock clock;
    private final RandomGenerator random;
    private volatile Optional<ScramKeys> nobodys = Optional.empty();

    /**
     * @param isEnabled whether keys are stored, and logins accepted
     * @param random must be cryptographically secure
     */
    public ScramLogins(
            boolean isEnabled,
            AccountDirectory directory,
            Passwords passwords,
            CredentialRepository credentials,
            Clock clock,
            RandomGenerator random) {
        this.isEnabled = isEnabled;
        this.directory = directory;
        this.passwords = passwords;
        this.credentials = credentials;
        this.clock = clock;
        this.random = random;
    }

    /**
     * What the client needs for its proof. An unknown user gets a challenge, too, and always with
     * the same salt, so that the challenge does not reveal whether the user exists. RFC 5802 §9
     */
    ScramChallenge begin(LoginName login) {
        checkEnabled();
        Optional<DirectoryEntry> entry = directory.findQuickly(login);
        Optional<ScramKeys> keys = current(entry, credentials(entry));
        return new ScramChallenge(
                keys.map(ScramKeys::salt)
                        .orElseGet(() ->
                                salt(entry.map(DirectoryEntry::login).orElseGet(login::unicode))),
                keys.map(ScramKeys::iterations).orElse(AccountLimits.SCRAM_ITERATIONS),
                nonces().next());
    }

    private void checkEnabled() {
        if (!isEnabled) {
            throw refusal("This mailbox node does not accept SCRAM");
        }
    }

    private static MailException refusal(String reason) {
        return new MailException(MailError.AUTHENTICATION_FAILED, reason);
    }

    /** Reads as much for an unknown user as for a known one. */
    private List<ExtraCredential> credentials(Optional<DirectoryEntry> entry) {
        return credentials.list(entry.map(DirectoryEntry::account).orElse(NOBODY));
    }

    /** The keys of the account's password, unless they are those of an earlier one. */
    private static Optional<ScramKeys> current(
            Optional<DirectoryEntry> entry, List<ExtraCredential> own) {
        return entry.flatMap(it ->
                CredentialRepository.all(own, ScramKeys.class).stream()
                        .filter(keys -> keys.passwordHash().equals(digest(it.hash())))
                        .findFirst());
    }

    private static Octets digest(PasswordHash hash) {
        return ScramSha256.hash(Octets.ofAscii(hash.phc()));
    }

    private Octets salt(LoginName login) {
        byte[] hmac = ScramSha256.hmac(nobodys().serverKey().toArray(), login.value()).toArray();
        return Octets.wrap(Arrays.copyOf(hmac, SALT));
    }

    private ScramNonces nonces() {
        return new ScramNonces(nobodys().storedKey(), clock, random);
    }

    private ScramKeys nobodys() {
        if (nobodys.isEmpty()) {
            var made = new ScramKeys(randomOctets(), 1, randomOctets(), randomOctets(), NO_HASH);
            var _ = credentials.add(NOBODY, made); // no effect if another node was first
            nobodys =
                    CredentialRepository.all(credentials.list(NOBODY), ScramKeys.class).stream()
                            .findFirst();
        }
        return nobodys.orElseThrow();
    }

    private Octets randomOctets() {
        byte[] octets = new byte[KEY];
        random.nextBytes(octets);
        return Octets.wrap(octets);
    }

    /** Returns who logs in. Fails with {@code AUTHENTICATION_FAILED}. */
    AcceptedLogin end(Credential credential) {
        checkEnabled();
        String nonce = credential.text(0);
        String message = credential.text(1);
        Octets proof = Octets.wrap(credential.part(2).reveal());
        Optional<DirectoryEntry> entry = directory.findQuickly(credential.requireUser());
        List<ExtraCredential> own = credentials(entry);
        Optional<ScramKeys> keys = current(entry, own);
        ScramKeys checked = keys.orElseGet(this::nobodys);
        boolean isValid = ScramSha256.isValid(proof, message, checked);
        if (entry.isEmpty()) {
            throw refusal("Unknown user");
        }
        if (keys.isEmpty()) {
            throw refusal("SCRAM needs a login with the password first");
        }
        // The client's message repeats the nonce before the salt. RFC 5802 §7
        if (!nonces().isValid(nonce) || !message.contains(nonce + ",s=")) {
            throw refusal("The SCRAM nonce is not valid");
        }
        if (!isValid) {
            throw refusal("Wrong password");
        }
        if (!CredentialRepository.all(own, SecondFactor.class).isEmpty()) {
            throw refusal("The password needs a second factor");
        }
        Identity identity =
                Authenticator.identity(entry.get(), Identity.PASSWORD)
                        .withServerProof(ScramSha256.serverProof(message, checked));
        return AcceptedLogin.of(identity, entry.get().hash(), own);
    }

    /**
     * Stores the keys of a password that was verified or set, unless they are stored already or
     * SCRAM cannot be used. After a failure, a later login tries again.
     *
     * @param own the account's credentials
     */
    public void learn(DirectoryEntry entry, List<ExtraCredential> own, Secret password) {
        learn(entry, own, password, passwords::derive);
    }

    private void learn(
            DirectoryEntry entry,
            List<ExtraCredential> own,
            Secret password,
            Function<Supplier<ScramKeys>, ScramKeys> hashingThread) {
        boolean isUseless = !CredentialRepository.all(own, SecondFactor.class).isEmpty();
        if (!isEnabled || isUseless || current(Optional.of(entry), own).isPresent()) {
            return;
        }
        try {
            credentials.put(
                    entry.account(),
                    hashingThread.apply(() ->
                            ScramSha256.keys(
                                    OpaqueString.of(password),
                                    salt(entry.login()),
                                    AccountLimits.SCRAM_ITERATIONS,
                                    digest(entry.hash()))));
        } catch (MailException e) {
            log.atWarn()
                    .addKeyValue("account", entry.account())
                    .setCause(e)
                    .log("SCRAM keys not stored; a later login tries again");
        }
    }

    /** As {@link #learn(DirectoryEntry, List, Secret)}, for a password that was just set. */
    public void learn(DirectoryEntry entry, Secret password) {
        if (isEnabled) {
            learn(entry, credentials.list(entry.account()), password, passwords::deriveForNew);
        }
    }
}
