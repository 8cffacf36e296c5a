package io.culver.search.index;

import io.culver.mime.CaseFolding;
import java.util.List;
import java.util.Optional;
import org.apache.lucene.index.Term;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.NumericUtils;

/**
 * The fields of an index's documents. A change of their meaning requires another {@link #FORMAT}.
 */
public final class IndexFields {
    /**
     * The version of these fields, and of {@link Token}, {@link TextTerms} and {@link PairTerms}.
     * An index of an unknown version is rebuilt.
     */
    public static final String FORMAT = "10";

    /**
     * The format of an index that has pieces. Version 0.7 would leave them behind when it deletes a
     * message; the unknown format makes it build an index of its own.
     */
    static final String FORMAT_WITH_PIECES = "11";

    /**
     * Indexes of these formats lack only {@link #UNLISTED} or {@link Spellings}, and are continued.
     */
    private static final List<String> EARLIER_FORMATS = List.of("8", "9");

    /**
     * Increase this when a change to decoding or case folding alters the indexed text. Messages
     * indexed by an earlier version stay searchable while they are indexed again.
     */
    static final long DECODER_VERSION = 4;

    /**
     * That of version 0.6. Most of its messages, and those of 0.7, need not be indexed again: see
     * {@link Review}.
     */
    static final long DECODER_BEFORE_SPELLINGS = 2;

    /** Doc values: the {@link #DECODER_VERSION} that indexed the message; absent means 0. */
    static final String DECODER = "decoder";

    /** Term: the email id, by which documents are replaced. */
    static final String ID = "id";

    /** Doc values: the email id, which is what queries return. */
    public static final String EMAIL_ID = "email_id";

    /**
     * Terms: each header line as a whole, {@code name: value}, case-folded. The lines of one field
     * name are neighbours in the dictionary, which is scanned for substrings. Header lines of MIME
     * parts have the prefix {@link #NAMELESS}.
     */
    public static final String HEADER = "header";

    /**
     * The prefix of lines without a field name. Like {@link #END} it never occurs in UTF-8, so that
     * no search matches it.
     */
    static final byte NAMELESS = (byte) 0xFE;

    /** Terms: the case-folded names of the header fields. */
    public static final String HEADER_NAME = "header_name";

    /**
     * Doc values: the lines of {@link #HEADER} that are too long for a term, each followed by
     * {@link #END}. Few messages have any.
     */
    public static final String LONG_HEADER = "long_header";

    /** Ends each text in a value that has several. */
    public static final byte END = (byte) 0xFF;

    /** Terms with frequencies: {@link TextTerms} of everything after the header. */
    public static final String BODY_TERMS = "body_terms";

    /** Terms: {@link PairTerms} of everything after the header. */
    public static final String BODY_PAIRS = "body_pairs";

    /** Stored: everything after the header, case-folded, each text followed by {@link #END}. */
    public static final String BODY = "body";

    /**
     * Term: marks a message of which an earlier version has listed only the first terms in {@link
     * #BODY_TERMS} and {@link #BODY_PAIRS}. It is indexed again. The term's text is the name {@link
     * #BODY}.
     */
    static final String UNLISTED = "unlisted";

    /**
     * Term of a {@link Piece}: its message, as in {@link #ID}. Of the other fields, a piece has
     * {@link #EMAIL_ID}, {@link #DECODER} and those of the body.
     */
    static final String PIECE_OF = "piece_of";

    /** Terms of a piece: {@link #ANY_PIECE}, the name of its reading, and its own name. */
    public static final String PIECE = "piece";

    /** The term that each piece has. */
    public static final Term ANY_PIECE = new Term(PIECE, "any");

    /** Doc values of a piece: the filter of its {@link Triples}. */
    public static final String TRIPLES = "triples";

    /** Stored: the name of the piece in which the text of this one continues. */
    public static final String NEXT = "next";

    /** Stored: the octets at the beginning of a piece that are also the end of the one before. */
    public static final String REPEATED = "repeated";

    /**
     * Doc values: {@link SkippedDocuments} of messages with attachments that could not be read
     * completely.
     */
    static final String SKIPPED = "skipped";

    /** Header fields whose words are terms of their own, with frequencies, for fuzzy searches. */
    public static final List<String> WORD_HEADERS = List.of("subject", "from", "to", "cc", "bcc");

    private static final String WORDS = "words_";

    private IndexFields() {}

    /** Whether this version reads indexes of a format. */
    public static boolean isReadable(String format) {
        return format.equals(FORMAT)
                || format.equals(FORMAT_WITH_PIECES)
                || EARLIER_FORMATS.contains(format);
    }

    /** The field with the words of a header field. Absent if its words are not indexed. */
    public static Optional<String> headerWords(String name) {
        String folded = CaseFolding.fold(name);
        return WORD_HEADERS.contains(folded) ? Optional.of(WORDS + folded) : Optional.empty();
    }

    /** The prefix of the {@link #HEADER} terms of a field name. */
    public static BytesRef headerPrefix(String name) {
        return new BytesRef(CaseFolding.fold(name) + ": ");
    }

    /** The term of {@link #ID} for an email id. */
    static BytesRef id(long emailId) {
        byte[] octets = new byte[Long.BYTES];
        NumericUtils.longToSortableBytes(emailId, octets, 0);
        return new BytesRef(octets);
    }
}
