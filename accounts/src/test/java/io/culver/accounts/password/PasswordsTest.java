package io.culver.accounts.password;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.password.Passwords.Urgency;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.LoginName;
import io.culver.model.NewAccount.Credential;
import io.culver.model.Octets;
import io.culver.model.Secret;
import io.micrometer.core.instrument.simple.SimpleConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Passwords as people type them on different machines. RFC 8265 §4.2 */
class PasswordsTest {
    private static final DataSize SMALL = DataSize.ofKibibytes(8);

    private final Passwords passwords =
            new Passwords(
                    Clock.systemUTC(),
                    new Random(1),
                    DataSize.ofMebibytes(19),
                    1,
                    Passwords.REMEMBERED,
                    new SimpleMeterRegistry());

    @AfterEach
    void close() {
        passwords.close();
    }

    @ParameterizedTest
    @CsvSource({
        "Gr\u00FC\u00DFe 5\u20AC, Gru\u0308\u00DFe 5\u20AC, true",
        "Gru\u0308\u00DFe, Gr\u00FC\u00DFe, true",
        "two words, two\u00A0words, true",
        "Gr\u00FC\u00DFe, gr\u00FC\u00DFe, false",
        "Gr\u00FC\u00DFe, Gr\u00FCsse, false",
        "\uFF21, A, false"
    })
    void comparesSpellingsAsOneAndLettersAsTheyAre(String set, String typed, boolean isRight) {
        DirectoryEntry entry = entry(passwords.hash(Secret.of(set)));

        assertEquals(isRight, isRight(entry, Secret.of(typed)));
    }

    @Test
    void acceptsHashesOfPasswordsThatWereNotNormalized() {
        Secret typed = Secret.of("Gru\u0308\u00DFe");
        DirectoryEntry entry =
                entry(new Argon2(new Random(2), DataSize.ofMebibytes(19)).hash(typed));

        assertEquals(true, isRight(entry, typed));
        assertEquals(false, isRight(entry, Secret.of("Gru\u0308sse")));
    }

    @Test
    void newPasswordsTakeNoFurtherCore() throws Exception {
        DirectoryEntry entry = entry(new Argon2(new Random(2), SMALL).hash(Secret.of("secret")));
        var clock = new StoppingClock();
        var meters = new SimpleMeterRegistry(SimpleConfig.DEFAULT, clock);
        try (var busy =
                new Passwords(
                        Clock.systemUTC(), new Random(3), SMALL, 1, Passwords.REMEMBERED, meters)) {
            var first = begin(() -> busy.verify(entry, Secret.of("secret"), 0));
            clock.isRead.await();
            var hashed =
                    begin(() ->
                            busy.deriveForNew(meters.timer("culver_password_hash_seconds")::count));
            clock.mayContinue.countDown();

            assertEquals(1, hashed.get());
            assertEquals(true, first.get().isPresent());
        }
    }

    @ParameterizedTest
    @CsvSource({"secret, true", "wrong, false"})
    void loginsWithTheSamePasswordShareOneHash(String typed, boolean isRight) throws Exception {
        DirectoryEntry entry = entry(new Argon2(new Random(2), SMALL).hash(Secret.of("secret")));
        var clock = new StoppingClock();
        var meters = new SimpleMeterRegistry(SimpleConfig.DEFAULT, clock);
        List<Future<Boolean>> logins = new ArrayList<>();
        try (var busy =
                new Passwords(
                        Clock.systemUTC(), new Random(3), SMALL, 1, Passwords.REMEMBERED, meters)) {
            for (int i = 0; i < 200; i++) {
                logins.add(begin(() -> busy.verify(entry, Secret.of(typed), 0).isPresent()));
            }
            clock.mayContinue.countDown();

            for (Future<Boolean> login : logins) {
                assertEquals(isRight, login.get());
            }
            assertEquals(1, meters.timer("culver_password_hash_seconds").count());
        }
    }

    @Test
    void acceptsWithoutAHashWhatAnotherNodeVerifiedUntilThePasswordChanges() {
        var argon2 = new Argon2(new Random(2), SMALL);
        DirectoryEntry entry = entry(argon2.hash(Secret.of("secret")));
        var meters = new SimpleMeterRegistry();
        try (var node =
                new Passwords(
                        Clock.systemUTC(), new Random(3), SMALL, 1, Passwords.REMEMBERED, meters)) {
            node.remember(VerifiedCredentials.keyOf(entry, Secret.of("secret")));

            assertEquals(true, node.verify(entry, Secret.of("secret"), 0).isPresent());
            assertEquals(0, meters.timer("culver_password_hash_seconds").count());
            DirectoryEntry changed = entry.with(argon2.hash(Secret.of("new")));
            assertEquals(false, node.verify(changed, Secret.of("secret"), 0).isPresent());
        }
    }

    @Test
    @Tag("slow")
    void remembersNoMorePasswordsThanItsShareOfTheHeapHolds() {
        var cache =
                new VerifiedCredentials(
                        Clock.systemUTC(), Passwords.REMEMBERED, DataSize.ofMebibytes(8));
        List<Octets> all =
                IntStream.range(0, 200_000)
                        .mapToObj(it -> Octets.wrap(ByteBuffer.allocate(32).putInt(it).array()))
                        .toList();

        all.forEach(cache::add);

        assertEquals(41_943, all.stream().filter(cache::contains).count());
    }

    @Test
    void refusesNoPasswordOfAnImportAndHashesSingleOnesFirst() throws Exception {
        var clock = new StoppingClock();
        var meters = new SimpleMeterRegistry(SimpleConfig.DEFAULT, clock);
        var password = new Credential.Password(Secret.of("secret"));
        List<Future<PasswordHash>> hashes = new ArrayList<>();
        try (var busy =
                new Passwords(
                        Clock.systemUTC(),
                        new Random(3),
                        DataSize.ofKibibytes(8),
                        1,
                        Passwords.REMEMBERED,
                        meters)) {
            hashes.add(begin(() -> busy.hash(password, Urgency.BULK)));
            clock.isRead.await();
            for (int i = 0; i < 450; i++) {
                hashes.add(begin(() -> busy.hash(password, Urgency.BULK)));
            }
            Future<Long> before =
                    begin(() ->
                            busy.deriveForNew(meters.timer("culver_password_hash_seconds")::count));
            clock.mayContinue.countDown();

            assertEquals(1, before.get());
            for (Future<PasswordHash> hash : hashes) {
                assertEquals(true, busy.isCurrent(hash.get()));
            }
        }
    }

    /** Returns once the work waits, or has ended. */
    private static <T> Future<T> begin(Callable<T> work) {
        var task = new FutureTask<>(work);
        Thread thread = Thread.startVirtualThread(task);
        while (thread.isAlive()
                && thread.getState() != Thread.State.TIMED_WAITING
                && thread.getState() != Thread.State.WAITING) {
            LockSupport.parkNanos(10_000);
        }
        return task;
    }

    /** Blocks the first thread that reads the clock, which is the one that checks logins. */
    private static final class StoppingClock implements io.micrometer.core.instrument.Clock {
        private final CountDownLatch isRead = new CountDownLatch(1);
        private final CountDownLatch mayContinue = new CountDownLatch(1);

        @Override
        public long wallTime() {
            return 0;
        }

        @Override
        public long monotonicTime() {
            if (isRead.getCount() > 0) {
                isRead.countDown();
                try {
                    mayContinue.await();
                } catch (InterruptedException _) {
                    Thread.currentThread().interrupt();
                }
            }
            return 0;
        }
    }

    private boolean isRight(DirectoryEntry entry, Secret typed) {
        return passwords.verify(entry, typed, 0).isPresent();
    }

    private static DirectoryEntry entry(PasswordHash hash) {
        return new DirectoryEntry(new LoginName("ann"), new AccountId(new UUID(0, 1)), hash);
    }

    @Test
    void aPasswordInLatin1MatchesEitherHash() throws Exception {
        byte[] octets = "Gr\u00FC\u00DFe".getBytes(StandardCharsets.ISO_8859_1);
        PasswordHash foreign =
                HashSchemes.accept(
                        "{SHA256}"
                                + Base64.getEncoder()
                                        .encodeToString(
                                                MessageDigest.getInstance("SHA-256")
                                                        .digest(octets)));
        PasswordHash renewed = passwords.verify(entry(foreign), Secret.of(octets), 0).orElseThrow();
        for (Secret form : List.of(Secret.of(octets), Secret.of("Gr\u00FC\u00DFe"))) {
            assertTrue(passwords.verifyAfresh(entry(renewed), form, 0).isPresent());
        }
    }

    @Test
    void aPasswordInWindows1252MatchesItsLetters() {
        DirectoryEntry entry = entry(passwords.hash(Secret.of("Pr\u20ACis-\u0160\u00FC")));

        assertEquals(true, isRight(entry, octets("Pr\u0080is-\u008A\u00FC")));
        assertEquals(false, isRight(entry, octets("Pr\u0080is-\u009A\u00FC")));
    }

    @Test
    void octetsWithoutALetterStayDistinct() {
        DirectoryEntry entry = entry(passwords.hash(octets("a\u0081")));

        assertEquals(true, isRight(entry, octets("a\u0081")));
        assertEquals(false, isRight(entry, octets("a\u008D")));
    }

    @Test
    void acceptsAHashForWhichAnEarlierVersionReadWindows1252AsLatin1() {
        DirectoryEntry entry = entry(passwords.hash(Secret.of("Pr\u0080is")));

        assertEquals(true, isRight(entry, octets("Pr\u0080is")));
    }

    private static Secret octets(String oneForEachCharacter) {
        return Secret.of(oneForEachCharacter.getBytes(StandardCharsets.ISO_8859_1));
    }

    @Test
    void mendsHashesWithTheDigitsOfAnyLanguage() {
        Secret password = Secret.of("secret");
        try (var node =
                new Passwords(
                        Clock.systemUTC(),
                        new Random(3),
                        SMALL,
                        1,
                        Passwords.REMEMBERED,
                        new SimpleMeterRegistry())) {
            PasswordHash whole = node.hash(password);
            List<String> costs =
                    Locale.availableLocales()
                            .map(it -> String.format(it, "m=%d,t=%d,p=%d", 8, 2, 1))
                            .distinct()
                            .toList();
            assertTrue(costs.contains("m=\u06F8,t=\u06F2,p=\u06F1"), "Persian is among them");

            for (String cost : costs) {
                var damaged = new PasswordHash(whole.phc().replace("m=8,t=2,p=1", cost));

                assertEquals(Optional.of(whole), node.verifyAfresh(entry(damaged), password, 0));
                assertEquals(Optional.empty(), node.verify(entry(damaged), Secret.of("other"), 0));
                assertTrue(node.isSame(damaged, new Credential.Hash("*")));
            }
        }
    }

    @Test
    void makesNoHashThatCannotBeRead() {
        var withoutSalt =
                new PhcString(
                        PhcString.Kind.ARGON2ID,
                        new PhcString.Cost(8, 2, 1),
                        new byte[0],
                        new byte[32]);

        assertThrows(IllegalArgumentException.class, withoutSalt::toPasswordHash);
    }
}
