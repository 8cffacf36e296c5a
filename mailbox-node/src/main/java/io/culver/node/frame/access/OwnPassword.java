package io.culver.node.frame.access;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.node.frame.api.Caller;
import java.util.Optional;

/** Keeps somebody who finds an open browser from getting lasting access to the account. */
public final class OwnPassword {
    public static final String HELP =
            "For the caller's own account: its password, followed by a one-time code if it has codes.";

    private final PasswordCheck passwords;

    OwnPassword(PasswordCheck passwords) {
        this.passwords = passwords;
    }

    /** As {@link #check}, if the account is the caller's own. */
    public void require(Caller caller, DirectoryEntry account, Optional<Secret> password) {
        if (!caller.owns(account.account()) || caller.proof() == Caller.Proof.GIVEN) {
            return;
        }
        if (caller.proof() == Caller.Proof.NEW_LOGIN && password.isEmpty()) {
            throw new MailException(
                    MailError.PERMISSION_DENIED, "this gives lasting access: log in anew first");
        }
        check(caller, account, password);
    }

    /**
     * Fails with {@code INVALID} if it is missing, {@code PERMISSION_DENIED} if it is wrong, and
     * {@code LIMIT} after too many wrong ones.
     */
    public void check(Caller caller, DirectoryEntry account, Optional<Secret> password) {
        Secret given =
                password.orElseThrow(() ->
                        new MailException(MailError.INVALID, "arguments.presentPassword: missing"));
        try {
            var _ = passwords.check(account.login(), given, caller);
        } catch (MailException e) { // the caller's login has not ended, as this error would mean
            throw e.error() == MailError.AUTHENTICATION_FAILED
                    ? new MailException(
                            MailError.PERMISSION_DENIED,
                            "arguments.presentPassword: the password or the code is wrong")
                    : e;
        }
    }
}
