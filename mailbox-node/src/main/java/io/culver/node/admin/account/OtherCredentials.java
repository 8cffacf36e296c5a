package io.culver.node.admin.account;

import io.culver.accounts.credential.AppPasswords;
import io.culver.accounts.credential.SecondFactors;
import io.culver.accounts.directory.Accounts;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;
import io.culver.model.NewAccount.Credential;
import io.culver.node.frame.access.Administrators;
import java.util.concurrent.atomic.AtomicInteger;

/** The credentials that the holder of an account's password can make, and that would outlast it. */
public record OtherCredentials(
        AppPasswords appPasswords, SecondFactors secondFactors, Administrators administrators) {
    /**
     * Sets the password, and revokes them: before, so that an interruption never leaves them beside
     * the new password, and after, for those that the old one has made meanwhile. Returns the
     * number of app passwords.
     */
    int replace(Accounts accounts, DirectoryEntry user, Credential password) {
        var revoked = new AtomicInteger();
        accounts.setPassword(user.login(), password, () -> revoked.set(revoke(user.account())));
        return revoked.get() + revoke(user.account());
    }

    private int revoke(AccountId account) {
        administrators.revokeToken(account);
        secondFactors.revokeRecoveryCodes(account);
        return appPasswords.revokeAll(account);
    }
}
