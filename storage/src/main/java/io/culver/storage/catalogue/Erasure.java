package io.culver.storage.catalogue;

/**
 * When rows stop naming an account or a domain that is erased. A node deletes the sections with
 * {@link #WITH_MAIL}, {@link #WITH_LOG} and {@link #WITH_DOMAIN} by their declaration alone.
 *
 * @param when in words for the manual
 */
public record Erasure(String when) {
    /** As soon as the account cannot be undeleted. */
    public static final Erasure WITH_MAIL = new Erasure("with the mail");

    /** In the last step, because the account's log needs the rows as long as it exists. */
    public static final Erasure WITH_LOG = new Erasure("with the log");

    /** When the domain is removed. */
    public static final Erasure WITH_DOMAIN = new Erasure("with the domain");

    /** The rows have nothing of an account or a domain. */
    public static final Erasure NAMES_NOBODY = new Erasure("names nobody");

    /** The topic deletes the rows itself, because no id or domain finds them. */
    public static Erasure byTopic(String when) {
        return new Erasure(when);
    }

    /** The rows outlast the erasure. The page <i>Erasing a person</i> must say why. */
    public static Erasure leaves(String what) {
        return new Erasure("leaves " + what);
    }
}
