package io.culver.model;

import java.util.Locale;

/**
 * The name of an annotation, case-insensitive: levels separated by slashes, of which the first is
 * {@code /private} or {@code /shared}. RFC 5464 §3.2
 */
public record AnnotationName(String value) implements Comparable<AnnotationName> {
    /** The annotation that holds a mailbox's special use. RFC 6154 §4 */
    public static final AnnotationName SPECIAL_USE = new AnnotationName("/private/specialuse");

    /** An account with this annotation gets no notice of a large loss. */
    public static final AnnotationName NO_LOSS_NOTICES =
            new AnnotationName("/private/vendor/culver/no-loss-notices");

    /** An account with this annotation belongs to nobody: others find it among shared mailboxes. */
    public static final AnnotationName SHARED_ACCOUNT =
            new AnnotationName("/shared/vendor/culver/shared-account");

    /**
     * If this annotation of a mailbox is {@code false}, each user has a \Seen of their own. The
     * name is that of Cyrus, which some clients set.
     */
    public static final AnnotationName SHARED_SEEN =
            new AnnotationName("/shared/vendor/cmu/cyrus-imapd/sharedseen");

    /** Our own limit, in octets: names in use have about 50. */
    public static final int MAX_LENGTH = 255;

    private static final char SEPARATOR = '/';
    private static final String PRIVATE = "/private";
    private static final String SHARED = "/shared";
    private static final String VENDOR = "vendor";

    /**
     * @throws IllegalArgumentException if it is too long, has an empty level or a character that is
     *     not allowed, or begins with anything but {@code /private} or {@code /shared}
     */
    public AnnotationName {
        if (value.length() > MAX_LENGTH || !value.chars().allMatch(AnnotationName::isAllowed)) {
            throw new IllegalArgumentException("not the name of an annotation");
        }
        value = value.toLowerCase(Locale.ROOT);
        if (value.contains("//") || value.endsWith("/") || !isScoped(value)) {
            throw new IllegalArgumentException("not the name of an annotation");
        }
    }

    private static boolean isAllowed(int c) {
        return c > 0x19 && c < 0x80 && c != '*' && c != '%';
    }

    private static boolean isScoped(String name) {
        return (name + SEPARATOR).startsWith(PRIVATE + SEPARATOR)
                || (name + SEPARATOR).startsWith(SHARED + SEPARATOR);
    }

    /** Whether other users of the mailbox see the annotation, too. RFC 5464 §3.1 */
    public boolean isShared() {
        return value.startsWith(SHARED + SEPARATOR);
    }

    /**
     * Whether an annotation of this name can have a value; the upper levels cannot. RFC 5464 §3.2
     */
    public boolean canHaveValue() {
        String[] levels = value.substring(1).split("/", -1);
        return levels.length >= (levels.length > 1 && levels[1].equals(VENDOR) ? 4 : 2);
    }

    /**
     * The number of levels below {@code top}: 0 for {@code top} itself, -1 if this name is not
     * below it.
     */
    public int depthBelow(AnnotationName top) {
        if (equals(top)) {
            return 0;
        }
        if (!value.startsWith(top.value + SEPARATOR)) {
            return -1;
        }
        return (int)
                value.substring(top.value.length()).chars().filter(c -> c == SEPARATOR).count();
    }

    @Override
    public int compareTo(AnnotationName other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }

    /**
     * Whether Culver keeps a mark of its own under this name. Users' identities and the order of
     * their mailboxes are no marks.
     */
    public boolean isMark() {
        return value.matches("/(private|shared)/vendor/culver/(?!identity/|sort-order$).*");
    }
}
