package io.culver.operations.account;

import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.NewAccount;
import io.culver.operations.access.Access;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Services;
import java.util.concurrent.atomic.AtomicLong;

/** Sets the passwords of a file that the caller may set. */
final class NewPasswords implements FileRun.Step {
    private final Services on;
    private final AtomicLong changed = new AtomicLong();

    NewPasswords(Services on) {
        this.on = on;
    }

    long changed() {
        return changed.get();
    }

    @Override
    public void take(long line, NewAccount account) {
        LoginName login = account.login();
        on.get(Access.class).requireAccount(on.caller(), login, true);
        if (on.caller().owns(on.accounts().find(login))) {
            throw new MailException(
                    MailError.PERMISSION_DENIED, "your own password cannot be set by a file");
        }
        on.accounts().setPassword(login, account.credential());
        changed.incrementAndGet();
        log(login, "");
    }

    @Override
    public void refused(LoginName account, String reason) {
        log(account, reason);
    }

    private void log(LoginName account, String reason) {
        Audit.of("set-password").withAccount(account).log(on.caller(), reason);
    }
}
