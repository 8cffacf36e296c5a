package io.culver.accounts.login;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.directory.DirectoryRig;
import io.culver.accounts.source.IdentitySources;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.Secret;
import io.culver.model.login.Credential;
import io.culver.model.login.Identity;
import io.culver.model.login.ScramChallenge;
import io.culver.testkit.imap.ScramClient;
import java.time.Duration;
import java.util.Base64;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Logins by SCRAM, at two nodes with one store. */
class ScramLoginsTest {
    private static final LoginName ADA = new LoginName("ada");
    private static final LoginName STRANGER = new LoginName("stranger");
    private static final AccountId ACCOUNT = new AccountId(new UUID(0, 1));
    private static final String PASSWORD = "correct horse";

    private final DirectoryRig rig = new DirectoryRig(IdentitySources.NONE);
    private final ScramLogins scram = rig.scram;
    private final ScramLogins otherNode = rig.newNode(2);

    @BeforeEach
    void addAccount() {
        assertTrue(rig.store.directory().add(entry(PASSWORD)));
    }

    private DirectoryEntry entry(String password) {
        return new DirectoryEntry(ADA, ACCOUNT, rig.passwords.hash(Secret.of(password)));
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private void logInByPassword() {
        rig.logIn(Credential.password(ADA, Secret.of(PASSWORD)));
    }

    /** Makes the proof of a client for a challenge of a node. */
    private static Credential proof(LoginName user, String password, ScramChallenge challenge) {
        String salt = Base64.getEncoder().encodeToString(challenge.salt().toArray());
        String server =
                "r=client%s,s=%s,i=%s".formatted(challenge.nonce(), salt, challenge.iterations());
        var client = new ScramClient(user.value(), password, "client");
        String last = client.finalMessage(server);
        int end = last.lastIndexOf(",p=");
        String message =
                client.firstMessage().substring("n,,".length())
                        + ","
                        + server
                        + ","
                        + last.substring(0, end);
        Octets proof = Octets.wrap(Base64.getDecoder().decode(last.substring(end + 3)));
        return Credential.scram(user, challenge.nonce(), message, proof);
    }

    private static void assertRefused(String reason, Runnable login) {
        var refusal = assertThrows(MailException.class, login::run);
        assertEquals(MailError.AUTHENTICATION_FAILED, refusal.error());
        assertEquals(reason, refusal.getMessage());
    }

    @Test
    void acceptsAProofForTheChallengeOfAnotherNodeAfterAPasswordLogin() {
        assertRefused(
                "SCRAM needs a login with the password first",
                () -> rig.logIn(proof(ADA, PASSWORD, scram.begin(ADA))));
        logInByPassword();

        Identity identity = rig.logIn(proof(ADA, PASSWORD, otherNode.begin(ADA)));

        assertEquals(ACCOUNT, identity.account());
        assertEquals(32, identity.serverProof().size());
        assertRefused("Wrong password", () -> rig.logIn(proof(ADA, "wrong", scram.begin(ADA))));
    }

    /** So nobody learns from challenges who has an account. */
    @Test
    void saltsNeverChange() {
        Octets stranger = scram.begin(STRANGER).salt();
        Octets known = scram.begin(ADA).salt();
        assertNotEquals(stranger, known);
        logInByPassword();

        assertEquals(stranger, otherNode.begin(STRANGER).salt());
        assertEquals(known, otherNode.begin(ADA).salt());
        assertRefused("Unknown user", () -> rig.logIn(proof(STRANGER, "", scram.begin(STRANGER))));
    }

    @Test
    void anotherPasswordVoidsTheKeysOfTheEarlierOne() {
        logInByPassword();
        DirectoryEntry before = rig.store.directory().find(ADA).orElseThrow();
        rig.store.directory().replace(before, entry("new password"));

        assertRefused(
                "SCRAM needs a login with the password first",
                () -> rig.logIn(proof(ADA, PASSWORD, scram.begin(ADA))));
    }

    @Test
    void refusesAProofThatIsSentAgainLater() {
        logInByPassword();
        Credential proof = proof(ADA, PASSWORD, scram.begin(ADA));
        rig.logIn(proof);
        rig.clock.advance(Duration.ofMinutes(2));

        assertRefused("The SCRAM nonce is not valid", () -> rig.logIn(proof));
        String fresh = scram.begin(ADA).nonce();
        assertRefused(
                "The SCRAM nonce is not valid",
                () ->
                        rig.logIn(
                                Credential.scram(
                                        ADA,
                                        fresh,
                                        proof.text(1),
                                        Octets.wrap(proof.part(2).reveal()))));
    }

    @Test
    void doesNotReplaceASecondFactor() {
        logInByPassword();
        rig.secondFactors.require(ACCOUNT);

        assertRefused(
                "The password needs a second factor",
                () -> rig.logIn(proof(ADA, PASSWORD, scram.begin(ADA))));
    }

    @Test
    void derivesKeysOfANewPasswordOnceALoginFreesItsCore() throws InterruptedException {
        var name = new LoginName("imported");
        AccountId account = rig.accounts.add(name, Secret.of("secret"));
        var mayEnd = new Semaphore(0);
        Thread login =
                Thread.startVirtualThread(() ->
                        rig.passwords.derive(() -> {
                            mayEnd.acquireUninterruptibly();
                            return true;
                        }));
        eventually(mayEnd::hasQueuedThreads);

        Thread learner =
                Thread.startVirtualThread(() ->
                        rig.scram.learn(rig.accounts.names().entry(name), Secret.of("secret")));
        eventually(() -> learner.getState() == Thread.State.TIMED_WAITING);
        mayEnd.release();
        login.join();
        learner.join();

        assertEquals(1, rig.credentials.list(account).size());
    }
}
