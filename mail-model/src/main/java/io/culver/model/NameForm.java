package io.culver.model;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How clients see the names of mailboxes: {@code INBOX.Lists.Work} may be the stored {@code
 * Lists/Work}. Each stored name has one shown name, from which {@link #toStored} makes it again.
 * RFC 9051 §5.1
 *
 * @param separator between the levels
 * @param prefix before all personal mailboxes but INBOX: empty, or one level and the separator
 * @param offersUtf8 whether clients may switch from modified UTF-7 to UTF-8
 */
public record NameForm(
        char separator, String prefix, boolean offersUtf8, NamespaceNames namespaces) {
    /** Shows names as they are stored. */
    public static final NameForm STANDARD = of(MailboxName.SEPARATOR, "");

    /** The annotation of an account that has a form of its own. */
    public static final AnnotationName ANNOTATION =
            new AnnotationName("/private/vendor/culver/name-form");

    private static final Pattern TEXT = Pattern.compile("separator=(.) utf8=(yes|no) prefix=(.*)");

    /**
     * With the separator {@code .}, each of these is stored as the one at its place in {@link
     * #STORED}.
     */
    private static final String SHOWN = "./\u2024\u2215";

    private static final String STORED = "/\u2215.\u2024";

    private static final String INBOX = "INBOX";
    private static final Pattern INBOX_IN_ANY_CASE = Pattern.compile("(?i)INBOX");

    /**
     * Behind a prefix, this level stands for the stored level INBOX, above the mailboxes that are
     * stored below it.
     */
    private static final String INBOX_LEVEL = "INBOX_";

    /**
     * First levels behind a prefix that are stored with a further {@code _}, as they would mean
     * something else without it.
     */
    private static final Pattern RESERVED =
            Pattern.compile("(?!INBOX_)((?i:INBOX)|Other Users|Shared)_*");

    /**
     * @throws IllegalArgumentException if separator or prefix are not supported
     */
    public NameForm {
        if (separator != '/' && separator != '.') {
            throw new IllegalArgumentException("the separator must be / or ., not " + separator);
        }
        if (!prefix.isEmpty()) {
            if (prefix.charAt(prefix.length() - 1) != separator) {
                throw new IllegalArgumentException(
                        "the prefix " + prefix + " must end with the separator " + separator);
            }
            prefix = NamespaceNames.level(prefix.substring(0, prefix.length() - 1)) + separator;
        }
    }

    /**
     * A form that offers UTF-8, and has the standard names of namespaces.
     *
     * @throws IllegalArgumentException if separator or prefix are not supported
     */
    public static NameForm of(char separator, String prefix) {
        return of(separator, prefix, NamespaceNames.STANDARD);
    }

    /**
     * A form that offers UTF-8.
     *
     * @throws IllegalArgumentException if separator or prefix are not supported
     */
    public static NameForm of(char separator, String prefix, NamespaceNames namespaces) {
        var form = new NameForm(separator, prefix, true, namespaces);
        if (namespaces.both().contains(form.prefixLevel())) {
            throw new IllegalArgumentException(
                    "the prefix " + prefix + " is that of another namespace");
        }
        return form;
    }

    /** This form for clients that know their mailboxes by names in modified UTF-7. */
    public NameForm withoutUtf8() {
        return new NameForm(separator, prefix, false, namespaces);
    }

    /**
     * The form of an account, if this is the server's: only the namespaces are the same for all.
     */
    public NameForm forAccount(Optional<NameForm> own) {
        return own.map(it -> new NameForm(it.separator, it.prefix, it.offersUtf8, namespaces))
                .orElse(this);
    }

    /** The changes of an account's annotations that make this its own form. */
    public Map<AnnotationName, Optional<Octets>> annotations() {
        return Map.of(ANNOTATION, Optional.of(Octets.ofUtf8(text())));
    }

    /** The own form of an account with these annotations. Fails as {@link #parse}. */
    public static Optional<NameForm> in(Map<AnnotationName, Octets> annotations) {
        return Optional.ofNullable(annotations.get(ANNOTATION)).map(value -> parse(value.utf8()));
    }

    /** What an account keeps of this form. */
    public String text() {
        return "separator="
                + separator
                + " utf8="
                + (offersUtf8 ? "yes" : "no")
                + " prefix="
                + prefix;
    }

    /**
     * Reads a {@link #text}.
     *
     * @throws MailException UNAVAILABLE if this version does not know the form: no other may take
     *     its place
     */
    public static NameForm parse(String text) {
        Matcher parts = TEXT.matcher(text);
        try {
            if (parts.matches()) {
                NameForm form = of(parts.group(1).charAt(0), parts.group(3));
                return parts.group(2).equals("yes") ? form : form.withoutUtf8();
            }
        } catch (IllegalArgumentException _) {
            throw unknown();
        }
        throw unknown();
    }

    private static MailException unknown() {
        return new MailException(
                MailError.UNAVAILABLE,
                "The account's form of mailbox names is unknown: set it by account names");
    }

    /** Whether names are shown as they are stored. */
    public boolean showsStoredNames() {
        return separator == MailboxName.SEPARATOR
                && prefix.isEmpty()
                && namespaces.equals(NamespaceNames.STANDARD);
    }

    /**
     * The mailbox that a client means. The prefix may be left out.
     *
     * @param shown in Unicode
     * @throws IllegalArgumentException if no mailbox can have this name
     */
    public MailboxName toStored(String shown) {
        if (showsStoredNames()) {
            return new MailboxName(shown);
        }
        String name = exchange(shown, SHOWN, STORED);
        if (hasPrefix(shown)) {
            return behindPrefix(name.substring(prefix.length()));
        }
        if (name.equals(prefixLevel()) && !name.equals(INBOX)) {
            throw new IllegalArgumentException("the prefix is not a mailbox");
        }
        return namespaces.toStored(new MailboxName(name));
    }

    /** Whether the form has a prefix, and a name begins with it. */
    public boolean hasPrefix(String shown) {
        if (prefixLevel().equals(INBOX) && shown.indexOf(separator) == INBOX.length()) {
            return INBOX_IN_ANY_CASE.matcher(shown).lookingAt();
        }
        return !prefix.isEmpty() && shown.startsWith(prefix);
    }

    private String prefixLevel() {
        return prefix.isEmpty() ? "" : prefix.substring(0, prefix.length() - 1);
    }

    private static MailboxName behindPrefix(String name) {
        if (name.equals(INBOX_LEVEL)) {
            throw new IllegalArgumentException("the name " + INBOX_LEVEL + " is reserved");
        }
        String top = NamespaceNames.top(name);
        String below = name.substring(top.length());
        if (top.equals(INBOX_LEVEL)) {
            return new MailboxName(INBOX + below);
        }
        return new MailboxName(RESERVED.matcher(top).matches() ? top + "_" + below : name);
    }

    /** The name that clients see, in Unicode. */
    public String toShown(MailboxName stored) {
        if (showsStoredNames() || stored.isInbox()) {
            return stored.value();
        }
        if (prefix.isEmpty() || NamespaceNames.contain(stored)) {
            return exchange(namespaces.toShown(stored), STORED, SHOWN);
        }
        String top = NamespaceNames.top(stored.value());
        return prefix
                + exchange(shownTop(top) + stored.value().substring(top.length()), STORED, SHOWN);
    }

    private static String shownTop(String stored) {
        if (!stored.endsWith("_")) {
            return stored.equals(INBOX) ? INBOX_LEVEL : stored;
        }
        String shorter = stored.substring(0, stored.length() - 1);
        return RESERVED.matcher(shorter).matches() ? shorter : stored;
    }

    private String exchange(String name, String from, String to) {
        if (separator == MailboxName.SEPARATOR) {
            return name;
        }
        char[] characters = name.toCharArray();
        for (int i = 0; i < characters.length; i++) {
            int index = from.indexOf(characters[i]);
            if (index >= 0) {
                characters[i] = to.charAt(index);
            }
        }
        return new String(characters);
    }

    /** The level above a shown name; empty at the top. */
    public Optional<String> parent(String shown) {
        int last = shown.lastIndexOf(separator);
        return last < 0 ? Optional.empty() : Optional.of(shown.substring(0, last));
    }

    /** Whether this is an INBOX whose shown children are not the stored ones. */
    public boolean hasOtherChildren(MailboxName stored) {
        return stored.isInbox() ? !prefix.isEmpty() : namespaces.isImplicitInbox(stored);
    }
}
