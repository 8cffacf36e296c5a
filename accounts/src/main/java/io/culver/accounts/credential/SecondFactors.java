package io.culver.accounts.credential;

import io.culver.accounts.access.ExtraCredential;
import io.culver.accounts.access.ExtraCredential.SecondFactor;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.Secret;
import io.culver.model.login.Identity;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Accounts whose password alone is not enough to log in. */
public final class SecondFactors {
    private final CredentialRepository credentials;
    private final BiConsumer<AccountId, String> onRevocation;
    private final Clock clock;
    private final RandomGenerator random;

    public SecondFactors(
            CredentialRepository credentials,
            BiConsumer<AccountId, String> onRevocation,
            Clock clock,
            RandomGenerator random) {
        this.credentials = credentials;
        this.onRevocation = onRevocation;
        this.clock = clock;
        this.random = random;
    }

    /** Refuses the password alone from now on, and ends the sessions that it opened. */
    public void require(AccountId account) {
        require(account, Octets.EMPTY);
    }

    private void require(AccountId account, Octets seed) {
        credentials.intend(account, CredentialChange.SECOND_FACTOR_ON);
        credentials.put(account, new SecondFactor(seed, 0, List.of()));
        credentials.announce(account, CredentialChange.SECOND_FACTOR_ON);
        onRevocation.accept(account, Identity.PASSWORD);
    }

    /**
     * As {@link #require(AccountId)}, but accepts the password if a one-time code follows it.
     * Returns the seed of the codes, a new one each time.
     */
    public Octets requireWithCodes(AccountId account) {
        Octets seed = newSeed();
        require(account, seed);
        return seed;
    }

    /** A random seed, for {@link #confirm}. */
    public Octets newSeed() {
        byte[] octets = new byte[OneTimeCode.SEED_OCTETS];
        random.nextBytes(octets);
        return Octets.wrap(octets);
    }

    /**
     * As {@link #requireWithCodes}, once the user's app has made a code of this seed. That code is
     * then used. Can be repeated. Fails with {@code INVALID} for a wrong code; {@code
     * ALREADY_EXISTS} if the account has another seed.
     *
     * @param permission runs before anything changes, and may refuse
     */
    public void confirm(AccountId account, Octets seed, String code, Runnable permission) {
        if (!hasSeed(account, seed)) {
            long step =
                    OneTimeCode.step(seed, code, clock.instant())
                            .orElseThrow(SecondFactors::wrongCode);
            permission.run();
            credentials.intend(account, CredentialChange.SECOND_FACTOR_ON);
            var factor = new SecondFactor(seed, step, List.of());
            boolean isStored =
                    credentials.add(account, factor)
                            || change(account, stored -> stored.seed().size() == 0, _ -> factor);
            if (!isStored && !hasSeed(account, seed)) {
                throw new MailException(
                        MailError.UNAVAILABLE,
                        "The second factor is being changed by others; try again");
            }
            credentials.announce(account, CredentialChange.SECOND_FACTOR_ON);
        }
        onRevocation.accept(account, Identity.PASSWORD);
    }

    private static MailException wrongCode() {
        return new MailException(
                MailError.INVALID,
                "The code is wrong; check the seed, and the clock of the device");
    }

    /** Fails with {@code ALREADY_EXISTS} if the account has another one. */
    private boolean hasSeed(AccountId account, Octets seed) {
        Optional<Octets> stored =
                find(credentials.list(account)).map(SecondFactor::seed).filter(it -> it.size() > 0);
        if (stored.filter(it -> !it.equals(seed)).isPresent()) {
            throw new MailException(
                    MailError.ALREADY_EXISTS,
                    "The account has one-time codes; remove the second factor first");
        }
        return stored.isPresent();
    }

    /** What an account's password needs. */
    public enum Kind {
        NONE,
        /** The password is refused; app passwords and tokens work. */
        WITHOUT_CODES,
        CODES
    }

    public Kind kind(AccountId account) {
        return find(credentials.list(account))
                .map(it -> it.seed().size() > 0 ? Kind.CODES : Kind.WITHOUT_CODES)
                .orElse(Kind.NONE);
    }

    private static Optional<SecondFactor> find(List<ExtraCredential> own) {
        return CredentialRepository.all(own, SecondFactor.class).stream().findFirst();
    }

    /**
     * Replaces the recovery codes. Fails with {@code CANNOT} unless the account has one-time codes.
     */
    public List<Secret> renewRecoveryCodes(AccountId account) {
        List<String> codes =
                Stream.generate(() -> RecoveryCode.random(random))
                        .limit(RecoveryCode.COUNT)
                        .toList();
        List<Octets> hashes = codes.stream().map(RecoveryCode::hash).toList();
        if (kind(account) == Kind.CODES) {
            credentials.intend(account, CredentialChange.RECOVERY_CODES_MADE);
        }
        boolean isRenewed =
                change(
                        account,
                        factor -> factor.seed().size() > 0,
                        factor -> new SecondFactor(factor.seed(), factor.lastStep(), hashes));
        if (!isRenewed) {
            throw new MailException(
                    MailError.CANNOT, "Recovery codes need a second factor with one-time codes");
        }
        credentials.announce(account, CredentialChange.RECOVERY_CODES_MADE);
        return codes.stream().map(Secret::of).toList();
    }

    /** Deletes the recovery codes, if there are any. One-time codes go on working. */
    public void revokeRecoveryCodes(AccountId account) {
        var _ =
                change(
                        account,
                        factor -> !factor.recoveryCodes().isEmpty(),
                        factor -> new SecondFactor(factor.seed(), factor.lastStep(), List.of()));
    }

    public int unusedRecoveryCodes(AccountId account) {
        return find(credentials.list(account)).map(it -> it.recoveryCodes().size()).orElse(0);
    }

    /** Accepts the password alone from now on. */
    public void remove(AccountId account) {
        if (credentials.has(account, SecondFactor.ID)) {
            credentials.intend(account, CredentialChange.SECOND_FACTOR_OFF);
        }
        if (credentials.delete(account, SecondFactor.ID)) {
            credentials.announce(account, CredentialChange.SECOND_FACTOR_OFF);
        }
    }

    /** Separates a one-time code from the password that a client has given. */
    public Check check(AccountId account, List<ExtraCredential> own, Secret given) {
        Optional<SecondFactor> factor = find(own);
        if (factor.isEmpty()) {
            return new Check(given, false, () -> {});
        }
        byte[] octets = given.reveal();
        int start = Math.max(0, octets.length - RecoveryCode.LENGTH);
        Octets recovery =
                RecoveryCode.hash(
                        new String(
                                octets, start, octets.length - start, StandardCharsets.ISO_8859_1));
        if (factor.get().recoveryCodes().contains(recovery)) {
            return new Check(
                    Secret.of(Arrays.copyOf(octets, start)), true, () -> spend(account, recovery));
        }
        int end = Math.max(0, octets.length - OneTimeCode.DIGITS);
        String code = new String(octets, end, octets.length - end, StandardCharsets.ISO_8859_1);
        OptionalLong step =
                factor.get().seed().size() == 0
                        ? OptionalLong.empty()
                        : OneTimeCode.step(factor.get().seed(), code, clock.instant());
        return step.isEmpty()
                ? new Check(given, true, SecondFactors::refuse)
                : new Check(
                        Secret.of(Arrays.copyOf(octets, end)),
                        true,
                        () -> spend(account, step.getAsLong()));
    }

    /**
     * What a login must do.
     *
     * @param password what must be the account's password
     * @param isRequired whether there is a second factor. Then the time of a failed login must not
     *     reveal whether the password was right.
     * @param confirmation to be run once the password is verified: fails with {@code
     *     AUTHENTICATION_FAILED} if the second factor is missing, or was used before
     */
    public record Check(Secret password, boolean isRequired, Runnable confirmation) {}

    private static void refuse() {
        throw new MailException(
                MailError.AUTHENTICATION_FAILED, "The password needs a second factor");
    }

    /** Accepts each code at most once, on all nodes together. RFC 6238 §5.2 */
    private void spend(AccountId account, long step) {
        boolean isFirst =
                change(
                        account,
                        factor -> factor.lastStep() < step,
                        factor -> new SecondFactor(factor.seed(), step, factor.recoveryCodes()));
        if (!isFirst) {
            throw new MailException(
                    MailError.AUTHENTICATION_FAILED, "The one-time code was used before");
        }
    }

    private void spend(AccountId account, Octets recoveryCode) {
        boolean wasUnused =
                change(
                        account,
                        factor -> factor.recoveryCodes().contains(recoveryCode),
                        factor -> without(factor, recoveryCode));
        if (!wasUnused) {
            refuse();
        }
    }

    private static SecondFactor without(SecondFactor factor, Octets recoveryCode) {
        List<Octets> others =
                factor.recoveryCodes().stream().filter(code -> !code.equals(recoveryCode)).toList();
        return new SecondFactor(factor.seed(), factor.lastStep(), others);
    }

    /**
     * Replaces the stored second factor atomically. Returns false if there is none, or if it does
     * not meet the condition.
     */
    private boolean change(
            AccountId account,
            Predicate<SecondFactor> condition,
            UnaryOperator<SecondFactor> replacement) {
        return credentials.change(
                account,
                SecondFactor.ID,
                stored -> stored.map(SecondFactor.class::cast).filter(condition).map(replacement));
    }
}
