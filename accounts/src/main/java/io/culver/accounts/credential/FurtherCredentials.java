package io.culver.accounts.credential;

import io.culver.accounts.store.CredentialStore;
import io.culver.model.AccountId;
import java.time.Clock;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;

/** What users log in with besides the password of their account. */
public record FurtherCredentials(
        CredentialRepository stored,
        AppPasswords appPasswords,
        SecondFactors secondFactors,
        ActingUsers actingUsers) {
    /**
     * Manages the credentials of this store.
     *
     * @param background records when app passwords are used
     * @param onRevocation is notified of an account, and of the credential with which nobody can
     *     log in any more; if it fails, so does the operator's command, which can be repeated
     * @param random must be cryptographically secure
     */
    public static FurtherCredentials in(
            CredentialStore store,
            Executor background,
            BiConsumer<AccountId, String> onRevocation,
            Clock clock,
            RandomGenerator random) {
        var stored = new CredentialRepository(store);
        return new FurtherCredentials(
                stored,
                new AppPasswords(stored, background, onRevocation, clock, random),
                new SecondFactors(stored, onRevocation, clock, random),
                new ActingUsers(stored, onRevocation));
    }
}
