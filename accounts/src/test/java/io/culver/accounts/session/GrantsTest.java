package io.culver.accounts.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.access.Grant.Right;
import io.culver.accounts.access.LoginBasis;
import io.culver.accounts.credential.CredentialRepository;
import io.culver.accounts.directory.LoginsByAccountId;
import io.culver.accounts.directory.NameForms;
import io.culver.accounts.source.IdentitySources;
import io.culver.accounts.source.Leavers;
import io.culver.accounts.standing.Standings;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.GrantKey;
import io.culver.accounts.store.GrantRecords;
import io.culver.accounts.store.PasswordHash;
import io.culver.accounts.store.SessionEnd;
import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.login.Identity;
import io.culver.model.time.Clocks;
import io.culver.model.time.RunningTime;
import io.culver.storage.codec.SealingKeys;
import io.culver.testkit.ManualClock;
import io.culver.testkit.WrongClock;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A grant is renewed while the credential of the login is valid. */
class GrantsTest {
    private static final String FRONT_END = "front-end-1";
    private static final Identity USER =
            new Identity(
                    new AccountId(new UUID(1, 2)),
                    new LoginName("ada"),
                    Identity.TOKEN,
                    Optional.empty());

    private final ManualClock clock = new ManualClock();
    private final GrantRecords records = MemoryAccountStore.open().grants();
    private final Grants grants = new Grants(records, clock, new Random(1));

    @Test
    void endsWithTheCredential() {
        var identity =
                new Identity(
                        new AccountId(new UUID(1, 2)),
                        new LoginName("ada"),
                        Identity.TOKEN,
                        Optional.of(clock.instant().plus(Duration.ofMinutes(10))));
        Octets first =
                grants.issue(
                        identity,
                        LoginBasis.of(identity),
                        EnumSet.allOf(Right.class),
                        clock.instant(),
                        "session",
                        FRONT_END);
        clock.advance(Duration.ofMinutes(9));
        Octets second = renew(first).orElseThrow();
        assertEquals(identity, grants.check(second, FRONT_END).identity());
        assertEquals(Duration.ofMinutes(1), grants.due(identity, clock.instant()));

        clock.advance(Duration.ofMinutes(1));
        assertTrue(renew(second).isEmpty());
    }

    @Test
    void anEndFromAClockThatWasAheadSoonSparesNewLogins() {
        var wrong = new WrongClock(clock);
        Clock machine = wrong.ofNewProcess();
        RunningTime steady = Clocks.running(machine).orElseThrow();
        var node = new Grants(records, machine, new Random(2));
        wrong.setAhead(Duration.ofDays(365));
        var _ = steady.resume(Optional.empty());
        Octets ended = issue(node);
        node.end(USER.account(), SessionEnd.ALL);
        wrong.setAhead(Duration.ZERO);
        assertTrue(node.renew(List.of(ended), FRONT_END).getFirst().isEmpty());

        clock.advance(Duration.ofMinutes(30));
        assertTrue(node.renew(List.of(issue(node)), FRONT_END).getFirst().isPresent());
    }

    @Test
    void endsWithASuspension() {
        Octets token = issue(grants);
        grants.refuse(USER.user()::equals);
        assertTrue(renew(token).isEmpty());
    }

    @Test
    void endsWithTheSuspensionOfADomainIntoWhichTheAccountWasRenamed() {
        AccountStore store = MemoryAccountStore.open();
        var names =
                new LoginsByAccountId(
                        store.registry(), store.directory(), new NameForms(""), clock);
        var renamed = new LoginName("ada@suspended.example");
        assertTrue(
                store.directory()
                        .add(new DirectoryEntry(renamed, USER.account(), PasswordHash.NONE)));
        names.record(USER.account(), renamed);
        Set<LoginName> suspended = new HashSet<>();
        var standings =
                new Standings(
                        store.directory(),
                        new Leavers(IdentitySources.NONE, store, clock),
                        suspended::contains);
        grants.compareWith(
                new PresentCredentials(
                        store.directory(),
                        new CredentialRepository(store.credentials()),
                        names,
                        standings));
        Octets token = renew(issue(grants)).orElseThrow();

        suspended.add(renamed);
        clock.advance(Duration.ofMinutes(5));

        assertTrue(renew(token).isEmpty());
    }

    /** Several nodes may make a key at the same time, when the last one is a day old. */
    @Test
    void isValidAtOnceAtNodesThatHaveJustReadTheKeys() {
        var other = new Grants(records, clock, new Random(2));
        var stranger = new Grants(MemoryAccountStore.open().grants(), clock, new Random(3));

        assertThrows(MailException.class, () -> other.check(issue(stranger), FRONT_END));

        assertEquals(USER, other.check(issue(grants), FRONT_END).identity());
    }

    /** Sessions at four front ends, which began a minute apart. */
    @Test
    void oneReadServesAllSessionsOfAnAccountAndDelaysNoEnd() {
        List<Octets> tokens = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            tokens.add(issue(grants));
            clock.advance(Duration.ofMinutes(1));
        }
        clock.advance(Duration.ofMinutes(1));
        Instant read = clock.instant();

        for (int i = 0; i < 4; i++) {
            Grants.Renewed next =
                    grants.renew(List.of(tokens.get(i)), FRONT_END).getFirst().orElseThrow();
            assertEquals(Duration.ofMinutes(5 - i), next.due());
            assertEquals(read.plus(Grants.VALIDITY), grants.check(next.token(), FRONT_END).end());
            tokens.set(i, next.token());
            clock.advance(Duration.ofMinutes(1));
        }
        new Grants(records, clock, new Random(2)).end(USER.account(), SessionEnd.ALL);

        tokens.forEach(it -> assertTrue(renew(it).isEmpty()));
    }

    @Test
    void otherNodesReadAReminderUnlessItWasChanged() {
        Octets credential = Octets.wrap(new byte[32]);
        byte[] reminder = grants.reminders().seal(credential).toArray();
        Reminders other = new Grants(records, clock, new Random(2)).reminders();

        assertEquals(Optional.of(credential), other.open(Octets.wrap(reminder.clone())));
        reminder[20]++;
        assertEquals(Optional.empty(), other.open(Octets.wrap(reminder)));
    }

    @Test
    void nodesReadEachOthersSealedKeysUntilTheyAreOld() {
        Grants first = sealing(2, "A");
        Grants second = sealing(3, "A");
        assertEquals(USER, second.check(issue(first), FRONT_END).identity());
        assertEquals(USER, first.check(issue(second), FRONT_END).identity());
        assertEquals(List.of(true, true), areSealed());
        GrantKey old = records.keys().getFirst();

        clock.advance(Duration.ofDays(3));
        assertEquals(USER, second.check(issue(first), FRONT_END).identity());
        first.deleteOldRecords();
        assertFalse(records.keys().contains(old));
    }

    @Test
    void aNewNodeReadsTheKeysOfAHundredOthersAtOnce() {
        for (int node = 10; node < 110; node++) {
            assertEquals(
                    USER,
                    grants.check(issue(new Grants(records, clock, new Random(node))), FRONT_END)
                            .identity());
        }
    }

    @Test
    void readsAPlainKeyThatBeginsAsSealedValuesDo() {
        byte[] seed = new byte[32];
        seed[0] = (byte) 0xE0;
        byte[] publicKey = new Ed25519PrivateKeyParameters(seed).generatePublicKey().getEncoded();
        records.addKey(
                new GrantKey(
                        new UUID(5, 6),
                        clock.instant(),
                        Octets.wrap(publicKey),
                        Octets.wrap(seed)));

        var sealed =
                new SealedGrantKeys(
                        records, SealingKeys.parse(List.of("A".repeat(43)), new Random(2)));
        assertEquals(records.keys(), sealed.findKey(new UUID(5, 6)).stream().toList());
        assertEquals(List.of(false), areSealed());
    }

    @ParameterizedTest
    @ValueSource(strings = {"Q", ""})
    void aKeyThatCannotBeOpenedStopsNoLogin(String otherKey) {
        Grants first = sealing(2, "A");
        Grants second = sealing(3, otherKey);

        assertEquals(USER, second.check(issue(first), FRONT_END).identity());
        assertEquals(
                Optional.empty(),
                second.reminders().open(first.reminders().seal(Octets.wrap(new byte[32]))));
        assertEquals(USER, first.check(issue(second), FRONT_END).identity());
    }

    /** As after a rollback to 0.3, which would fail to read them. */
    @Test
    void aNodeThatKnowsNoSealedKeysReplacesThem() {
        var _ = issue(sealing(2, "A"));

        grants.deleteOldRecords();

        assertEquals(USER, grants.check(issue(grants), FRONT_END).identity());
        assertEquals(List.of(false), areSealed());
    }

    /** A node whose operator's key repeats one digit of base64. */
    private Grants sealing(long seed, String digit) {
        var random = new Random(seed);
        SealingKeys keys = SealingKeys.parse(List.of(digit.repeat(43)), random);
        return new Grants(new SealedGrantKeys(records, keys), clock, random);
    }

    private List<Boolean> areSealed() {
        return records.keys().stream().map(it -> it.privateKey().size() > 32).toList();
    }

    @Test
    void endsWithTheAccountThatActs() {
        var acting =
                new Identity(
                        new AccountId(new UUID(3, 4)), new LoginName("backup"), Identity.PASSWORD);
        Octets token =
                grants.issue(
                        acting.actingFor(USER),
                        LoginBasis.of(acting.actingFor(USER)),
                        EnumSet.allOf(Right.class),
                        clock.instant(),
                        "session",
                        FRONT_END);
        Octets second = renew(token).orElseThrow();

        grants.end(acting.account(), SessionEnd.ALL);

        assertTrue(renew(second).isEmpty());
    }

    private Octets issue(Grants node) {
        return node.issue(
                USER,
                LoginBasis.of(USER),
                EnumSet.allOf(Right.class),
                clock.instant(),
                "session",
                FRONT_END);
    }

    private Optional<Octets> renew(Octets token) {
        return grants.renew(List.of(token), FRONT_END).getFirst().map(Grants.Renewed::token);
    }
}
