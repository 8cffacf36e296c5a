package io.culver.mime;

/**
 * The limits on parsing a message. What exceeds them is missing from the parsed view: structure,
 * envelope and texts. The stored message is never changed.
 */
public final class MimeLimits {

    // Structure

    /** Nested parts; a deeper part is opaque. So recursive readers of the tree are safe. */
    public static final int DEPTH_MAX = 100;

    /** Parts of one message; the last one contains the rest of the message. */
    public static final int PARTS_MAX = 10_000;

    /** The longest boundary whose delimiter fits into a line. RFC 2046 allows 70 characters. */
    public static final int BOUNDARY_OCTETS_MAX = 996;

    // Headers

    /** Parsed octets of one header, as in Dovecot; real mail has far less. */
    public static final int HEADER_OCTETS_MAX = 10 << 20;

    /** Parsed octets of all headers of a message, including those of its parts. */
    public static final int HEADERS_OCTETS_MAX = 16 << 20;

    /** Parsed lines of one header. Cyrus keeps 1,000. */
    public static final int HEADER_LINES_MAX = 10_000;

    /** Parsed octets of one field's value. */
    public static final int FIELD_OCTETS_MAX = 1 << 20;

    /** Octets of a field's name: the longest line without its CRLF. RFC 5322 §2.1.1 */
    public static final int FIELD_NAME_OCTETS_MAX = 998;

    /** The largest header that is stored separately, so that it is read without the message. */
    public static final int KEPT_HEADER_OCTETS_MAX = 64 << 10;

    // Parsed values

    /** Parameters of one field, each section of RFC 2231 counted (CVE-2026-27859). */
    public static final int PARAMETERS_MAX = 128;

    /** Tags of one Content-Language field. */
    public static final int LANGUAGES_MAX = 128;

    /** Addresses of one envelope field (CVE-2024-23184). */
    public static final int ADDRESSES_MAX = 10_000;

    /**
     * Addresses, parameters and languages of a whole message. Each takes about 400 octets of heap,
     * and a message may have many in each of ten thousand parts.
     */
    public static final int VALUES_MAX = 20_000;

    /**
     * Octets of all texts in the parsed view, from subjects to parameters. With their encoding they
     * stay below the 4 MiB of a gRPC message.
     */
    public static final int TEXTS_OCTETS_MAX = 1 << 20;

    /** Octets of one text in the parsed view, such as a subject. */
    public static final int TEXT_OCTETS_MAX = 64 << 10;

    /** Octets of a type, a subtype or an encoding; a longer name is invalid. */
    public static final int TYPE_OCTETS_MAX = 127;

    // Text for previews and searches

    /** Octets of a plain text part that are read for the preview of 256 characters. */
    static final int PREVIEW_PLAIN_OCTETS_MAX = 16 << 10;

    /** Octets of an HTML part that are read for the preview: style sheets precede the text. */
    static final int PREVIEW_HTML_OCTETS_MAX = 256 << 10;

    /** Octets of a message's own header that are searched. */
    public static final int SEARCHED_HEADER_OCTETS_MAX = 1 << 20;

    private MimeLimits() {}
}
