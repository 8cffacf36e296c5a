package io.culver.accounts.login;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.directory.DirectoryRig;
import io.culver.accounts.history.Countries;
import io.culver.accounts.history.LoginHistory;
import io.culver.accounts.history.SuspectAddresses;
import io.culver.accounts.password.Passwords;
import io.culver.accounts.source.IdentitySources;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.CredentialStore;
import io.culver.accounts.store.LoginHistories;
import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.model.login.Credential;
import io.culver.model.login.LoginClient;
import io.culver.model.login.LoginRequest;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A phone polls at one node, while an operator uses another. */
class RememberedPasswordsTest {
    private static final LoginName ADA = new LoginName("ada");
    private static final Secret PASSWORD = Secret.of("correct horse");

    private final AccountStore shared = MemoryAccountStore.open();
    private final List<String> calls = new ArrayList<>();
    private final AccountStore watched =
            new AccountStore(
                    watch(AccountDirectory.class, shared.directory()),
                    watch(CredentialStore.class, shared.credentials()),
                    watch(LoginHistories.class, shared.logins()),
                    shared.grants(),
                    shared.sharing(),
                    shared.registry());
    private final DirectoryRig other =
            new DirectoryRig(IdentitySources.NONE, shared, Duration.ZERO);
    private final DirectoryRig node =
            new DirectoryRig(IdentitySources.NONE, watched, Passwords.REMEMBERED);
    private final LoginHistory history =
            new LoginHistory(
                    watched,
                    Runnable::run,
                    node.clock,
                    new Random(1),
                    Countries.NONE,
                    SuspectAddresses.NONE,
                    node.meters);
    private boolean isCutOff;

    private <T> T watch(Class<T> port, T stored) {
        InvocationHandler handler =
                (_, method, arguments) -> {
                    if (isCutOff) {
                        throw new MailException(MailError.UNAVAILABLE, "The store does not answer");
                    }
                    calls.add(port.getSimpleName() + "." + method.getName());
                    return method.invoke(stored, arguments);
                };
        return port.cast(
                Proxy.newProxyInstance(port.getClassLoader(), new Class<?>[] {port}, handler));
    }

    @BeforeEach
    void firstPoll() {
        other.accounts.add(ADA, PASSWORD);
        poll(PASSWORD);
    }

    @AfterEach
    void close() {
        node.close();
        other.close();
    }

    private void poll(Secret password) {
        var phone = new LoginClient(InetAddress.getLoopbackAddress(), "PLAIN", "TLSv1.3", "");
        var request = new LoginRequest(Credential.password(ADA, password), Optional.empty(), phone);
        assertEquals(ADA, history.record(request, it -> node.logIn(it.credential())).user());
    }

    private MailError refusal() {
        return assertThrows(MailException.class, () -> poll(PASSWORD)).error();
    }

    private static long hashes(DirectoryRig at) {
        return at.meters.timer("culver_password_hash_seconds").count();
    }

    /** On Cassandra, {@code find} is a serial read. */
    @Test
    void theFirstLoginNeedsNoSerialRead() {
        assertTrue(calls.contains("LoginHistories.swap"));
        assertEquals(List.of(), calls.stream().filter(it -> it.endsWith(".find")).toList());
    }

    @Test
    void eachPollOfADayIsTwoPlainReadsWithoutAHash() {
        for (int quarter = 1; quarter < 96; quarter++) {
            calls.clear();
            node.clock.advance(Duration.ofMinutes(15));
            history.writeCounted();
            poll(PASSWORD);
            assertEquals(List.of("AccountDirectory.findQuickly", "CredentialStore.list"), calls);
        }
        assertEquals(1, hashes(node));

        node.clock.advance(Duration.ofMinutes(15));
        poll(PASSWORD);
        assertEquals(2, hashes(node));
    }

    @Test
    void aTimeOfZeroRemembersNothing() {
        long before = hashes(other);
        other.logIn(Credential.password(ADA, PASSWORD));
        other.logIn(Credential.password(ADA, PASSWORD));
        assertEquals(before + 2, hashes(other));
    }

    @Test
    void aNodeThatIsCutOffNeverAcceptsTheOldPassword() {
        isCutOff = true;
        other.accounts.setPassword(ADA, Secret.of("battery staple"));
        assertEquals(MailError.UNAVAILABLE, refusal());

        isCutOff = false;
        assertEquals(MailError.AUTHENTICATION_FAILED, refusal());
        poll(Secret.of("battery staple"));
    }

    @Test
    void aDisabledAccountCountsAtOnce() {
        other.accounts.setDisabled(ADA, true);
        assertEquals(MailError.AUTHENTICATION_FAILED, refusal());
    }

    @Test
    void theNextHolderOfTheNameIsNotOpened() {
        other.accounts.rename(ADA, new LoginName("countess"), false);
        other.accounts.add(ADA, Secret.of("battery staple"));
        assertEquals(MailError.AUTHENTICATION_FAILED, refusal());
    }
}
