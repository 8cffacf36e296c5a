package io.culver.imap.store;

import java.time.Duration;
import java.util.function.Supplier;

/** The response to a login, unless its credential is wrong. */
public sealed interface LoginResult {
    /** The user has logged in. */
    record Accepted(Account account) implements LoginResult {}

    /**
     * The password has not been checked yet, because of earlier wrong ones. Exactly one of the two
     * steps must follow.
     *
     * @param check checks it after the delay; fails as {@link MailStore#logIn}
     * @param cancel gives the login up
     */
    record Delayed(Duration delay, Supplier<Account> check, Runnable cancel)
            implements LoginResult {}

    /** The password will not be checked, as there were too many wrong ones. */
    record Rejected() implements LoginResult {}
}
