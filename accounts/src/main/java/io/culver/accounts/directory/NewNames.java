package io.culver.accounts.directory;

import io.culver.model.DomainName;
import io.culver.model.DomainSpelling;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.Optionals;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The rules for names that are given from now on. {@link LoginName} accepts more, as existing
 * accounts may have such names. All methods fail with {@code INVALID}.
 */
public final class NewNames {
    /**
     * Format characters such as direction marks, Unicode's other default ignorable code points, the
     * empty Braille pattern, and the sign for what could not be decoded. RFC 8264 §9.13
     */
    private static final Pattern INVISIBLE =
            Pattern.compile(
                    "[\\p{Cf}\\u034F\\u115F\\u1160\\u17B4\\u17B5\\u180B-\\u180F\\u2800"
                            + "\\uFE00-\\uFE0F\\uFFFD\\x{E0100}-\\x{E01EF}]");

    /** Joiners that shape Arabic letters, or follow a mark of an Indic script. RFC 5892 §A.1 */
    private static final Pattern JOINER =
            Pattern.compile(
                    "\\p{IsArabic}\\u200C(?=\\p{IsArabic})|[\\p{Mn}&&[\\u0900-\\u0DFF]][\\u200C\\u200D]");

    /** With A-labels. RFC 5321 §4.1.2 */
    private static final Pattern DOMAIN =
            Pattern.compile("(?!-)[-a-z0-9]{1,63}(?<!-)(\\.(?!-)[-a-z0-9]{1,63}(?<!-))*");

    /** Without what would need quotes: such a name is a slip. RFC 5321 §4.1.2 */
    private static final Pattern LOCAL_PART = Pattern.compile("[^@()<>\\[\\]:;,\\\\\"]+");

    private NewNames() {}

    /** Checks a login name, below which other users find the account's shared mailboxes. */
    static void checkLogin(LoginName login) {
        checkVisible(login);
        if (!canShare(login)) {
            throw new MailException(
                    MailError.INVALID,
                    "A login name is part of mailbox names: it and its parts between slashes cannot"
                            + " be empty, . or .., or have more than %s octets"
                                    .formatted(MailboxName.MAX_LEVEL_OCTETS));
        }
    }

    /**
     * Checks a login name that an operator gives. If it has an at sign, mail to it must be
     * possible.
     */
    static void checkChosenLogin(LoginName login) {
        checkLogin(login);
        if (isCatchAll(login)) {
            throw new MailException(
                    MailError.INVALID, "A catch-all is an alias of an account, and no login name");
        }
        checkAddress(login);
    }

    /** As {@link #checkChosenLogin}, but an alias may be a catch-all. */
    static void checkAlias(LoginName alias) {
        checkVisible(alias);
        checkAddress(alias);
    }

    /** Checks the address of a group. */
    public static void checkGroupAddress(LoginName address) {
        checkAlias(address);
        if (address.value().indexOf('@') <= 0 || address.value().contains("+")) {
            throw new MailException(
                    MailError.INVALID,
                    "The address of a group has a name without a plus sign, and a domain, such as info@example.org");
        }
    }

    /** Whether it is a domain with an at sign before it. */
    static boolean isCatchAll(LoginName name) {
        return name.value().lastIndexOf('@') == 0;
    }

    private static void checkAddress(LoginName name) {
        int at = name.value().lastIndexOf('@');
        // Some hosts have underscores in their names.
        if (at >= 0
                && !((at == 0 || LOCAL_PART.matcher(name.value().substring(0, at)).matches())
                        && isDomain(name.value().substring(at + 1).replace('_', 'x')))) {
            throw new MailException(
                    MailError.INVALID, name + " is no address to which mail can be sent");
        }
    }

    private static boolean isDomain(String text) {
        return DomainSpelling.ascii(text).filter(DOMAIN.asMatchPredicate()).isPresent();
    }

    /** Checks a domain that is added: it must be possible to send mail to it. */
    public static void checkDomain(DomainName domain) {
        checkVisible(new LoginName("@" + domain));
        if (!isDomain(domain.value())) {
            throw new MailException(
                    MailError.INVALID,
                    "A domain consists of letters, digits and hyphens, with single dots between its parts");
        }
    }

    /** Whether there can be mailbox names with this login name in them. */
    public static boolean canShare(LoginName login) {
        return Optionals.ifValid(() -> new MailboxName(login.value())).isPresent();
    }

    /** Checks any name, so that two names that differ do not look the same. */
    static void checkVisible(LoginName name) {
        Matcher invisible =
                INVISIBLE.matcher(JOINER.matcher(name.unicode().value()).replaceAll(""));
        if (invisible.find()) {
            throw new MailException(
                    MailError.INVALID,
                    String.format(
                            Locale.ROOT,
                            "The name has the invisible or unreadable character U+%04X",
                            invisible.group().codePointAt(0)));
        }
    }
}
