package io.culver.lmtp.filter;

import io.culver.lmtp.store.Arrival;
import io.culver.lmtp.store.MailStore;
import io.culver.mime.SenderFields;
import io.culver.mime.SenderFields.Author;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.RawText;
import io.culver.proto.log.LogFacts;
import io.culver.sieve.delivery.Action;
import io.culver.sieve.delivery.Outcome;
import io.culver.sieve.language.MailAddress;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides in whose name the mail of scripts leaves. The relay trusts Culver and may sign that mail,
 * so a user's script gets only the addresses under which the user may send. What the operator's
 * scripts choose stays.
 *
 * @param allowsAny see {@link FilterConfig#allowsAnySender}
 */
record ScriptSenders(Arrival mail, Outcome outcome, MailStore store, boolean allowsAny) {
    private static final Logger log = LoggerFactory.getLogger(ScriptSenders.class);

    private static final Pattern BARE_CR = Pattern.compile("\\r(?!\\n)");
    private static final Pattern BEFORE_FIELD = Pattern.compile("(?<=\\n)(?![ \\t])");

    /**
     * The author of a reply or notification: the one that it asks for, or else the user.
     *
     * @param from an address, which may have a display name
     */
    Author author(Action action, String from) {
        Author wanted =
                MailAddress.parse(from)
                        .map(it -> new Author(MailAddress.displayName(from), it.toString()))
                        .orElse(new Author("", from));
        if (allowsAny || outcome.global().contains(action)) {
            return wanted;
        }
        if (isAllowed(wanted)) {
            return new Author(wanted.safeName(), wanted.address());
        }
        if (!from.equals(mail.address())) {
            refused(wanted.address());
        }
        return new Author("", ownAddress());
    }

    /** The address in whose name a rejection leaves, and to which a notification bounces. */
    String recipient(Action action) {
        return allowsAny || outcome.global().contains(action) ? mail.address() : ownAddress();
    }

    /**
     * The address to which the message came, or the login name if that was only caught for its
     * domain.
     */
    private String ownAddress() {
        var recipient = new Author("", mail.address());
        if (isAllowed(recipient)) {
            return mail.address();
        }
        Optional<Author> login =
                store.loginOf(account(), mail.address())
                        .map(it -> new Author("", it.value()))
                        .filter(Author::isPlain);
        if (login.isEmpty()
                && !recipient.isPlain()
                && mail.address().chars().filter(c -> c == '@').count() > 1) {
            throw new MailException(
                    MailError.CANNOT, "The user has no address under which mail could be sent");
        }
        return login.orElse(recipient).address();
    }

    private AccountId account() {
        return mail.recipient().account();
    }

    /** In doubt it is not: no mail waits for the directory. */
    private boolean isAllowed(Author author) {
        try {
            return author.isPlain() && store.maySend(account(), mail.address(), author.address());
        } catch (MailException _) {
            return false;
        }
    }

    private void refused(String sender) {
        log.atInfo()
                .addKeyValue(LogFacts.ACCOUNT, account())
                .addKeyValue(
                        "sender",
                        sender.substring(0, Math.min(sender.length(), LoginName.MAX_LENGTH)))
                .log(
                        "Sieve script names a sender that is not its user's; the mail leaves without it");
    }

    /**
     * The header with which a message is redirected; absent for its own. If the user's script has
     * named a sender that is not allowed, all senders are those that this script had found. That
     * holds also for a later redirect by the operator's script.
     */
    Optional<RawText> header(Action.Redirect redirect, RawText original) {
        if (allowsAny || outcome.edits().isEmpty() || redirect.header().isEmpty()) {
            return redirect.header();
        }
        // The relay would get a line end for it, and so a field that no script has seen.
        var sent = new RawText(BARE_CR.matcher(redirect.header().get().octets()).replaceAll(" "));
        RawText before = outcome.edits().get().before().orElse(original);
        RawText edited = outcome.global().contains(redirect) ? outcome.edits().get().after() : sent;
        List<String> changed =
                SenderFields.NAMES.stream()
                        .filter(it ->
                                !fields(before, it).equals(fields(edited, it))
                                        && !fields(before, it).equals(fields(sent, it)))
                        .toList();
        RawText chosen = sent;
        for (String name : changed) {
            List<Author> authors = authors(sent, name);
            if (!areAllowed(name, authors)) {
                refused(String.join("", fields(sent, name)).strip());
                return Optional.of(withSendersOf(before, sent, changed));
            }
            chosen = replaced(chosen, name, SenderFields.written(name, authors).octets());
        }
        return Optional.of(chosen);
    }

    /** Without From, the relay would make one from the envelope. */
    private boolean areAllowed(String name, List<Author> authors) {
        return authors.isEmpty()
                ? !name.equals("From")
                : authors.size() <= SenderFields.ADDRESSES_MAX
                        && authors.stream().allMatch(this::isAllowed);
    }

    private static RawText withSendersOf(RawText source, RawText header, List<String> names) {
        RawText restored = header;
        for (String name : names) {
            restored = replaced(restored, name, String.join("", fields(source, name)));
        }
        return restored;
    }

    private static List<Author> authors(RawText header, String name) {
        return fields(header, name).stream()
                .map(it ->
                        new RawText(
                                it.substring(it.indexOf(':') + 1)
                                        .replace("\r", "")
                                        .replace("\n", "")))
                .flatMap(it -> SenderFields.authors(it).stream())
                .toList();
    }

    /** Whole fields, with their line ends. */
    private static List<String> fields(RawText header, String name) {
        return BEFORE_FIELD.splitAsStream(header.octets()).filter(it -> isNamed(it, name)).toList();
    }

    private static boolean isNamed(String field, String name) {
        return field.regionMatches(true, 0, name, 0, name.length())
                && field.substring(name.length()).stripLeading().startsWith(":");
    }

    /** Puts the new fields first: behind a malformed line, the relay would take them for text. */
    private static RawText replaced(RawText header, String name, String fields) {
        String ended = fields.isEmpty() || fields.endsWith("\n") ? fields : fields + "\r\n";
        return new RawText(
                ended
                        + BEFORE_FIELD
                                .splitAsStream(header.octets())
                                .filter(it -> !isNamed(it, name))
                                .collect(Collectors.joining()));
    }
}
