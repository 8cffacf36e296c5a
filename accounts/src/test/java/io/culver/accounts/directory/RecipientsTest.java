package io.culver.accounts.directory;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.hosting.DomainCaches;
import io.culver.accounts.source.IdentitySources;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who gets the mail for an address, and which mail creates an account. */
class RecipientsTest {
    private static final LoginName ADA = new LoginName("ada@example.org");
    private static final LoginName GRACE = new LoginName("grace@example.org");
    private static final Secret PASSWORD = Secret.of("secret");

    /** The login names of users by their addresses, as the other system knows them. */
    private final Map<String, LoginName> users =
            new HashMap<>(Map.of("grace@example.org", GRACE, "hopper@example.org", GRACE));

    private final AtomicInteger searches = new AtomicInteger();
    private volatile Runnable onSearch = () -> {};
    private final DirectoryRig rig = new DirectoryRig(IdentitySources.NONE);
    private final Recipients recipients =
            new Recipients(
                    rig.store,
                    rig.accounts,
                    DirectoryRig.FORMS,
                    new IdentitySources(
                            Map.of(), IdentitySources.NONE.passwords(), Optional.of(this::search)),
                    new DomainCaches(rig.store.registry(), DirectoryRig.FORMS, _ -> {}, rig.clock),
                    rig.clock);

    private Optional<LoginName> search(LoginName address) {
        searches.incrementAndGet();
        onSearch.run();
        return Optional.ofNullable(users.get(address.value()));
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private Optional<Recipient> find(String address) {
        return recipients.find(new LoginName(address));
    }

    private Optional<Recipient> recipient(LoginName account, String detail) {
        return Optional.of(new Recipient(rig.accounts.find(account), account, detail));
    }

    private void assertDeferred(String reason, String address) {
        var refusal = assertThrows(MailException.class, () -> find(address));
        assertEquals(MailError.LIMIT, refusal.error());
        assertEquals(reason, refusal.getMessage());
    }

    private void addAccounts() {
        rig.accounts.add(ADA, PASSWORD);
        rig.accounts.names().addAlias(ADA, new LoginName("ada.king@example.org"));
        rig.accounts.names().addAlias(ADA, new LoginName("ada@bücher.example"));
        rig.accounts.add(new LoginName("c++@example.org"), PASSWORD);
    }

    @ParameterizedTest
    @CsvSource({
        "ada@example.org, ada@example.org, ''",
        "Ada+lists@example.org, ada@example.org, lists",
        "ada+a+b@example.org, ada@example.org, a+b",
        "ada+@example.org, ada@example.org, ''",
        "ada.king+x@example.org, ada@example.org, x",
        "ada+x@xn--bcher-kva.example, ada@example.org, x",
        "c++@example.org, c++@example.org, ''"
    })
    void findsAccountsWithoutAskingTheOtherSystem(String address, String account, String detail) {
        addAccounts();
        assertEquals(recipient(new LoginName(account), detail), find(address));
        assertEquals(0, searches.get());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "c++x@example.org",
                "c+++x@example.org",
                "+ada@example.org",
                "ada@example.org+x",
                "eve+x@example.org"
            })
    void findsNoRecipientOfOtherAddresses(String address) {
        addAccounts();
        assertEquals(Optional.empty(), find(address));
    }

    @ParameterizedTest
    @CsvSource({
        "grace@example.org, ''",
        "Grace+lists@example.org, lists",
        "hopper+x@example.org, x"
    })
    void createsTheAccountOfAUserOnce(String address, String detail) {
        Optional<Recipient> first = find(address);

        assertEquals(recipient(GRACE, detail), first);
        assertEquals(recipient(GRACE, ""), find("hopper@example.org"));
        assertFalse(rig.accounts.names().entry(GRACE).hasPassword());
    }

    @Test
    void findsAUserAsSoonAsTheOtherSystemHasThem() {
        assertEquals(Optional.empty(), find("ada@example.org"));
        users.put(ADA.value(), ADA);

        assertTrue(find("ada@example.org").isPresent());
    }

    @Test
    void leavesADisabledAccountDisabled() {
        rig.accounts.add(GRACE, PASSWORD);
        rig.accounts.setDisabled(GRACE, true);

        assertEquals(recipient(GRACE, ""), find("hopper@example.org"));
        assertTrue(rig.accounts.names().entry(GRACE).isDisabled());
    }

    /** The other system has the name with the default domain, the account had it without. */
    @Test
    void neverCreatesADeletedAccountAgain() {
        var shorter = new LoginName("linus");
        users.put("linus@default.example", new LoginName("linus@default.example"));
        AccountId linus = rig.accounts.add(shorter, PASSWORD);
        rig.accounts.deletion().deleteNow(shorter);
        rig.store.directory().forgetDeletion(linus); // as after the retention

        assertEquals(Optional.empty(), find("linus@default.example"));
        rig.accounts.add(shorter, PASSWORD);
        assertEquals(recipient(shorter, ""), find("linus@default.example"));
    }

    @Test
    void doesNotCreateAnAccountThatAnEarlierVersionDeleted() {
        AccountId grace = rig.accounts.add(GRACE, PASSWORD);
        assertTrue(rig.store.directory().delete(GRACE, rig.clock.instant()));

        assertEquals(Optional.empty(), find("hopper@example.org"));
        rig.store.directory().forgetDeletion(grace);
        assertEquals(Optional.empty(), find("grace@example.org"));
    }

    @Test
    void limitsSearchesThatFindNobody() {
        for (int i = 0; i < 2 * RecipientLookups.MISSES; i++) {
            assertTrue(find("hopper@example.org").isPresent());
        }
        for (int i = 0; i < RecipientLookups.MISSES; i++) {
            assertEquals(Optional.empty(), find("nobody" + i));
        }
        searches.set(0);

        assertDeferred("Too many unknown recipients", "nobody");
        assertEquals(recipient(GRACE, ""), find("grace@example.org"));
        assertEquals(0, searches.get());
        rig.clock.advance(RecipientLookups.MISS);
        assertEquals(Optional.empty(), find("nobody"));
        assertDeferred("Too many unknown recipients", "nobody");
        rig.clock.advance(Duration.ofSeconds(1));
        assertEquals(Optional.empty(), find("nobody"));
    }

    @Test
    void asksAFailingSystemForFewRecipientsAtOnce() throws InterruptedException {
        onSearch =
                () -> {
                    throw new MailException(MailError.UNAVAILABLE, "Away");
                };
        assertDeferred("Away", "grace@example.org");
        var answers = new Semaphore(0);
        onSearch = answers::acquireUninterruptibly;
        List<Thread> waiting = new ArrayList<>();
        for (int i = 0; i < RecipientLookups.AT_ONCE; i++) {
            waiting.add(Thread.startVirtualThread(() -> find("grace@example.org")));
        }
        eventually(() -> answers.getQueueLength() == RecipientLookups.AT_ONCE);

        assertDeferred("The directory of users is busy", "nobody");
        answers.release(RecipientLookups.AT_ONCE + 1);
        for (Thread thread : waiting) {
            thread.join();
        }
        assertEquals(recipient(GRACE, ""), find("hopper@example.org"));
    }

    @Test
    void aCatchAllTakesOnlyTheMailOfNobody() {
        addAccounts();
        var all = new LoginName("all@example.org");
        rig.accounts.add(all, PASSWORD);
        rig.accounts.names().addAlias(all, new LoginName("@example.org"));
        assertEquals(
                Optional.of(new Recipient(rig.accounts.find(all), all, "", true)),
                find("eve+x@example.org"));
        assertEquals(recipient(ADA, "x"), find("ada+x@example.org"));
        assertEquals(GRACE, find("hopper@example.org").orElseThrow().user());
        assertEquals(Optional.empty(), find("eve@sub.example.org"));
        rig.accounts.deletion().deleteNow(ADA);
        assertEquals(Optional.empty(), find("ada.king+x@example.org"));
        onSearch =
                () -> {
                    throw new MailException(MailError.UNAVAILABLE, "away");
                };
        assertDeferred("away", "eve@example.org");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ada@@example.org",
                "bob@example.org,",
                "mailto:d@example.org",
                "e@example,org",
                "f@",
                "@"
            })
    void aNewNameWithAnAtSignIsAnAddress(String name) {
        addAccounts();
        var next = new LoginName(name);
        for (Executable use :
                List.<Executable>of(
                        () -> rig.accounts.add(next, PASSWORD),
                        () -> rig.accounts.rename(ADA, next, false),
                        () -> rig.accounts.names().addAlias(ADA, next))) {
            assertEquals(MailError.INVALID, assertThrows(MailException.class, use).error());
        }
    }

    @Test
    void aCatchAllWaitsWhileAccountsMayBeMissing() {
        rig.accounts.add(ADA, PASSWORD);
        rig.accounts.names().addAlias(ADA, new LoginName("@example.org"));
        var lost = new LoginName("lost@example.org");
        recipients.requireCertain(lost, recipients.find(lost));
        recipients.doubtBy((_, isCaught, _) -> isCaught);
        Executable delivery = () -> recipients.requireCertain(lost, recipients.find(lost));
        assertEquals(MailError.LIMIT, assertThrows(MailException.class, delivery).error());
        recipients.requireCertain(ADA, recipients.find(ADA));
    }
}
