package io.culver.node.admin.account;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.NewAccount.Credential;
import io.culver.model.Secret;
import io.culver.node.frame.access.FormerPassword;
import io.culver.node.frame.api.Call;
import java.time.Instant;
import java.util.Optional;

/**
 * A new password that the user has chosen, and that has passed all checks. Only such a one meets a
 * demand.
 *
 * @param demanded when it was demanded, if it was
 */
record ChosenPassword(
        Call<PasswordTopic> on, DirectoryEntry user, Secret password, Optional<Instant> demanded) {
    /** Fails as {@link SetPassword} does for one account. */
    static ChosenPassword check(
            Call<PasswordTopic> on,
            DirectoryEntry user,
            Optional<Secret> password,
            Optional<Secret> presentPassword) {
        if (!user.hasPassword()) { // a password here would outlast the user's end in LDAP
            throw new MailException(
                    MailError.CANNOT,
                    "another system has the password of this account: change it there");
        }
        if (password.isEmpty()) {
            throw new MailException(MailError.INVALID, "arguments.password: missing");
        }
        var chosen =
                new ChosenPassword(on, user, password.get(), on.topic().demands().passwordOf(user));
        on.topic().passwordRules().check(chosen.password, user);
        on.topic().ownPassword().check(on.caller(), user, presentPassword);
        // Only now, or it would check guesses without their delay.
        if (chosen.demanded.isPresent()) {
            chosen.requireOther();
        }
        chosen.requireNoFormer();
        return chosen;
    }

    private void requireOther() {
        if (matches(user.hash())) {
            throw new MailException(
                    MailError.INVALID, "arguments.password: must differ from the present one");
        }
    }

    /** The present hash is among the former ones if a change was interrupted. */
    private void requireNoFormer() {
        if (on.topic().demands().of(user.account()).former().stream()
                .map(FormerPassword::hash)
                .anyMatch(it -> !it.equals(user.hash()) && matches(it))) {
            throw Cause.FORMER_PASSWORD.refusal();
        }
    }

    private boolean matches(PasswordHash hash) {
        return on.topic().passwords().isSame(hash, new Credential.Password(password));
    }

    /** After a crash between the two steps, the user is asked once more. */
    void store() {
        on.accounts().setPassword(user.login(), password);
        demanded.ifPresent(it -> on.topic().demands().meetPassword(user.account(), it));
    }
}
