package io.culver.accounts.credential;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.directory.DirectoryRig;
import io.culver.accounts.limits.AccountLimits;
import io.culver.accounts.source.ExternalUser;
import io.culver.accounts.source.IdentitySources;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Network;
import io.culver.model.Octets;
import io.culver.model.Secret;
import io.culver.model.login.AppPassword;
import io.culver.model.login.Credential;
import io.culver.model.login.Identity;
import io.culver.testkit.ManualClock;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Logins with app passwords, and of accounts with a second factor. */
class ExtraCredentialsTest {
    private static final LoginName ADA = new LoginName("ada");
    private static final AccountId ACCOUNT = new AccountId(new UUID(0, 1));

    /** Has 25 letters like an app password. */
    private static final String PASSWORD = "correct horse battery staple";

    private static final InetAddress HOME = InetAddress.ofLiteral("192.0.2.7");
    private static final InetAddress ELSEWHERE = InetAddress.ofLiteral("198.51.100.7");

    private final DirectoryRig rig = new DirectoryRig(IdentitySources.NONE);
    private final ManualClock clock = rig.clock;
    private final AppPasswords appPasswords = rig.appPasswords;
    private final SecondFactors secondFactors = rig.secondFactors;

    @BeforeEach
    void addAccount() {
        var hash = rig.passwords.hash(Secret.of(PASSWORD));
        assertTrue(rig.store.directory().add(new DirectoryEntry(ADA, ACCOUNT, hash)));
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private Identity logIn(String password) {
        return logIn(password, HOME);
    }

    private Identity logIn(String password, InetAddress address) {
        return rig.logIn(Credential.password(ADA, Secret.of(password)), Optional.empty(), address);
    }

    private void assertRefused(String reason, String password, InetAddress address) {
        var refusal = assertThrows(MailException.class, () -> logIn(password, address));
        assertEquals(MailError.AUTHENTICATION_FAILED, refusal.error());
        assertEquals(reason, refusal.getMessage());
    }

    private void assertRefused(String reason, String password) {
        assertRefused(reason, password, HOME);
    }

    private String addAppPassword(AppPassword.Terms terms) {
        return new String(appPasswords.add(ACCOUNT, terms).reveal(), StandardCharsets.US_ASCII);
    }

    private static AppPassword.Terms named(String name) {
        return new AppPassword.Terms(name, Optional.empty(), List.of(), false);
    }

    @Test
    void anAppPasswordWorksBesideThePassword() {
        String phone = addAppPassword(named("phone"));
        String laptop = addAppPassword(named("laptop"));
        List<AppPassword> listed = appPasswords.list(ACCOUNT);

        assertEquals(new Identity(ACCOUNT, ADA, id(listed, "phone")), logIn(phone));
        assertEquals(new Identity(ACCOUNT, ADA, id(listed, "laptop")), logIn(laptop));
        assertEquals(new Identity(ACCOUNT, ADA, Identity.PASSWORD), logIn(PASSWORD));
    }

    private static String id(List<AppPassword> listed, String name) {
        return listed.stream()
                .filter(it -> it.terms().name().equals(name))
                .findFirst()
                .orElseThrow()
                .id();
    }

    @Test
    void aRevokedAppPasswordIsAWrongPassword() {
        String phone = addAppPassword(named("phone"));
        String laptop = addAppPassword(named("laptop"));
        String id = id(appPasswords.list(ACCOUNT), "phone");

        appPasswords.revoke(ACCOUNT, "phone");

        assertRefused("Wrong password", phone);
        assertEquals(ACCOUNT, logIn(laptop).account());
        assertEquals(Set.of(ACCOUNT + " " + id), Set.copyOf(rig.revoked));
        var missing =
                assertThrows(MailException.class, () -> appPasswords.revoke(ACCOUNT, "phone"));
        assertEquals(MailError.CANNOT, missing.error());
    }

    @Test
    void anAppPasswordKeepsItsTerms() {
        var terms =
                new AppPassword.Terms(
                        "phone",
                        Optional.of(clock.instant().plus(Duration.ofDays(1))),
                        List.of(Network.parse("192.0.2.0/24")),
                        true);
        String phone = addAppPassword(terms);

        assertTrue(logIn(phone).isReadOnly());
        assertRefused("The app password is not valid in this network", phone, ELSEWHERE);
        clock.advance(Duration.ofDays(1));
        assertRefused("The app password has expired", phone);
        var late = assertThrows(MailException.class, () -> addAppPassword(terms));
        assertEquals(MailError.INVALID, late.error());
    }

    @Test
    void recordsTheLastUseOnceAnHour() {
        String phone = addAppPassword(named("phone"));
        assertEquals(Optional.empty(), lastUse());

        logIn(phone);
        var first = new AppPassword.Use(clock.instant(), HOME);
        clock.advance(Duration.ofMinutes(59));
        logIn(phone, ELSEWHERE);
        assertEquals(Optional.of(first), lastUse());

        clock.advance(Duration.ofMinutes(1));
        logIn(phone, ELSEWHERE);
        assertEquals(Optional.of(new AppPassword.Use(clock.instant(), ELSEWHERE)), lastUse());
    }

    private Optional<AppPassword.Use> lastUse() {
        return appPasswords.list(ACCOUNT).getFirst().lastUse();
    }

    @Test
    void boundsAppPasswords() {
        addAppPassword(named("0"));
        var taken = assertThrows(MailException.class, () -> addAppPassword(named("0")));
        assertEquals(MailError.ALREADY_EXISTS, taken.error());
        for (int i = 1; i < AccountLimits.APP_PASSWORDS; i++) {
            addAppPassword(named(String.valueOf(i)));
        }
        var refusal = assertThrows(MailException.class, () -> addAppPassword(named("one more")));
        assertEquals(MailError.LIMIT, refusal.error());
    }

    @Test
    void aSecondFactorRefusesThePasswordAlone() {
        String phone = addAppPassword(named("phone"));
        secondFactors.require(ACCOUNT);

        assertEquals(List.of(ACCOUNT + " " + Identity.PASSWORD), rig.revoked);
        assertRefused("The password needs a second factor", PASSWORD);
        assertRefused("Wrong password", "wrong");
        assertEquals(ACCOUNT, logIn(phone).account());

        secondFactors.remove(ACCOUNT);
        assertEquals(ACCOUNT, logIn(PASSWORD).account());
    }

    /** Otherwise the time of a refusal would reveal whether the password is right. */
    @Test
    void hashesThePasswordEachTimeIfThereIsASecondFactor() {
        logIn(PASSWORD);
        secondFactors.require(ACCOUNT);
        long before = hashes();
        assertRefused("The password needs a second factor", PASSWORD);
        assertRefused("The password needs a second factor", PASSWORD);
        assertEquals(before + 2, hashes());
    }

    private long hashes() {
        return rig.meters.get("culver_password_hash_seconds").timer().count();
    }

    @Test
    void aOneTimeCodeBehindThePasswordIsAcceptedOnce() {
        Octets seed = secondFactors.requireWithCodes(ACCOUNT);
        String code = OneTimeCode.at(seed, clock.instant());

        assertRefused("The password needs a second factor", PASSWORD);
        assertRefused("Wrong password", "wrong" + code);
        assertEquals(Identity.PASSWORD, logIn(PASSWORD + code).credential());
        assertRefused("The one-time code was used before", PASSWORD + code);

        clock.advance(Duration.ofSeconds(30));
        assertRefused("The one-time code was used before", PASSWORD + code);
        logIn(PASSWORD + OneTimeCode.at(seed, clock.instant()));
        clock.advance(Duration.ofSeconds(60));
        assertRefused("Wrong password", PASSWORD + code);
    }

    /** An LDAP directory can know a user by other names than Culver. */
    @Test
    void aConfirmedCodeTurnsTheSecondFactorOnAndIsUsed() {
        Octets seed = secondFactors.newSeed();
        secondFactors.require(ACCOUNT);
        String code = OneTimeCode.at(seed, clock.instant());
        secondFactors.confirm(
                ACCOUNT, OneTimeCode.parseSeed(OneTimeCode.formatSeed(seed)), code, () -> {});

        assertEquals(SecondFactors.Kind.CODES, secondFactors.kind(ACCOUNT));
        assertRefused("The one-time code was used before", PASSWORD + code);
        Octets other = secondFactors.newSeed();
        var refusal =
                assertThrows(
                        MailException.class,
                        () ->
                                secondFactors.confirm(
                                        ACCOUNT,
                                        other,
                                        OneTimeCode.at(other, clock.instant()),
                                        () -> {}));
        assertEquals(MailError.ALREADY_EXISTS, refusal.error());
        assertEquals(
                ACCOUNT,
                logIn(PASSWORD + OneTimeCode.at(seed, clock.instant().plusSeconds(30))).account());
        assertThrows(IllegalArgumentException.class, () -> OneTimeCode.parseSeed("AAAA"));
    }

    @Test
    void aSecondFactorHoldsForOtherNamesOfAnotherSource() {
        var bob = new LoginName("bob@example.org");
        var sources =
                new IdentitySources(
                        Map.of(),
                        (_, _) -> Optional.of(new ExternalUser(bob, true)),
                        Optional.empty());
        try (var other = new DirectoryRig(sources)) {
            var shortName = Credential.password(new LoginName("bob"), Secret.of("secret"));
            AccountId account = other.logIn(shortName).account();
            other.secondFactors.require(account);
            assertThrows(MailException.class, () -> other.logIn(shortName));
        }
    }
}
