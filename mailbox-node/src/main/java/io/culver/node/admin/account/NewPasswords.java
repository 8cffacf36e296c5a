package io.culver.node.admin.account;

import io.culver.accounts.password.HashSchemes;
import io.culver.accounts.password.Passwords;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.NewAccount;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import java.util.concurrent.atomic.AtomicLong;

/** Sets the passwords of a file that the caller may set. */
final class NewPasswords implements FileRun.Step {
    private final Call<PasswordTopic> on;
    private final long done;
    private final boolean keepsCredentials;
    private final boolean leavesLdap;
    private final AtomicLong changed = new AtomicLong();

    /**
     * @param done lines that an earlier attempt has worked on; their users may have chosen new
     *     passwords since
     */
    NewPasswords(Call<PasswordTopic> on, long done, boolean keepsCredentials, boolean leavesLdap) {
        this.leavesLdap = leavesLdap;
        this.keepsCredentials = keepsCredentials;
        this.on = on;
        this.done = done;
    }

    long changed() {
        return changed.get();
    }

    @Override
    public void take(long line, NewAccount account) {
        LoginName login = account.login();
        on.topic().access().requireAccount(on.caller(), login, true);
        DirectoryEntry user = on.accounts().names().entry(login);
        AccountId id = user.account();
        if (on.caller().owns(id)) {
            throw new MailException(
                    MailError.PERMISSION_DENIED, "your own password cannot be set by a file");
        }
        if (!leavesLdap) {
            on.topic().requireOutsideLdap(user, account.credential());
        }
        if (line <= done) {
            Passwords.check(HashSchemes.unwrap(account.credential()));
        } else {
            // The lines of a file run on threads of their own, which do not know the caller.
            on.onBehalf(() -> {
                if (keepsCredentials) {
                    on.accounts().setPassword(login, account.credential());
                } else {
                    var _ =
                            on.topic()
                                    .otherCredentials()
                                    .replace(on.accounts(), user, account.credential());
                }
                return id;
            });
            log(login, "");
        }
        changed.incrementAndGet();
    }

    @Override
    public void refused(LoginName account, String reason) {
        log(account, reason);
    }

    private void log(LoginName account, String reason) {
        Audit.of("set-password").withAccount(account).log(on.caller(), reason);
    }
}
