package io.culver.node.admin.account;

import com.nulabinc.zxcvbn.Zxcvbn;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.node.frame.api.TextForms;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a password must be like that a user chooses. An operator's commands take any.
 *
 * @param length the least number of characters
 */
public record PasswordRules(int length) {
    public static final PasswordRules STANDARD = new PasswordRules(8);

    /** A password that an attacker's first 100,000 guesses include is plainly guessable. */
    private static final double GUESSES = 100_000;

    /** The time of the estimate grows faster than the length. */
    private static final int ESTIMATED_LENGTH = 100;

    /** Fails with {@code INVALID}. */
    void check(Secret password, DirectoryEntry account) {
        String text = TextForms.format(password);
        if (text.codePointCount(0, text.length()) < length) {
            throw new MailException(
                    MailError.INVALID,
                    "arguments.password: needs at least %s characters".formatted(length));
        }
        List<String> known =
                account.names().stream()
                        .map(LoginName::value)
                        .flatMap(
                                it -> Stream.concat(Stream.of(it), Stream.of(it.split("[@.]", -1))))
                        .toList();
        if (Estimator.ONE
                        .measure(
                                text.substring(0, Math.min(text.length(), ESTIMATED_LENGTH)), known)
                        .getGuesses()
                < GUESSES) {
            throw new MailException(
                    MailError.INVALID,
                    "arguments.password: is easy to guess: avoid common passwords, rows of keys and the account's name");
        }
    }

    /** Loads its lists of words at the first use. */
    private static final class Estimator {
        static final Zxcvbn ONE = new Zxcvbn();
    }
}
