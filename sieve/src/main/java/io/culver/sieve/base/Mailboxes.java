package io.culver.sieve.base;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.util.regex.Matcher.quoteReplacement;

import io.culver.model.MailboxName;
import io.culver.model.NameForm;
import io.culver.model.Optionals;
import io.culver.sieve.delivery.Account;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the names of mailboxes in scripts. */
public final class Mailboxes {
    /** Characters in IMAP's modified UTF-7. RFC 3501 §5.1.3 */
    private static final Pattern SHIFTED = Pattern.compile("&([A-Za-z0-9+,]*+)-");

    private Mailboxes() {}

    /**
     * The mailbox that a script means; empty if the name is not valid. Names are in Unicode. But
     * Roundcube writes them as IMAP does, so such a name counts if only its mailbox exists.
     */
    public static Optional<MailboxName> named(String name, Account account) {
        List<MailboxName> plain = meanings(name, account.nameForm());
        return plain.stream()
                .filter(account::hasMailbox)
                .findFirst()
                .or(() ->
                        decoded(name).stream()
                                .flatMap(it -> meanings(it, account.nameForm()).stream())
                                .filter(account::hasMailbox)
                                .findFirst())
                .or(() -> plain.stream().findFirst());
    }

    /**
     * A name may be a shown or a stored one. The likelier comes first: the stored one if the name
     * has a slash and lacks the prefix.
     */
    private static List<MailboxName> meanings(String name, NameForm form) {
        List<MailboxName> both =
                Stream.of(form, NameForm.STANDARD)
                        .distinct()
                        .flatMap(it -> named(name, it).stream())
                        .toList();
        return name.indexOf(MailboxName.SEPARATOR) >= 0 && !form.hasPrefix(name)
                ? both.reversed()
                : both;
    }

    private static Optional<String> decoded(String name) {
        return Optionals.ifValid(
                () -> SHIFTED.matcher(name).replaceAll(it -> quoteReplacement(text(it.group(1)))));
    }

    private static String text(String shifted) {
        return shifted.isEmpty()
                ? "&"
                : new String(Base64.getDecoder().decode(shifted.replace(',', '/')), UTF_16BE);
    }

    /** Parses the name of a mailbox; empty if it is not valid. */
    static Optional<MailboxName> named(String name) {
        return named(name, NameForm.STANDARD);
    }

    private static Optional<MailboxName> named(String name, NameForm form) {
        return Optionals.ifValid(() -> form.toStored(name));
    }
}
