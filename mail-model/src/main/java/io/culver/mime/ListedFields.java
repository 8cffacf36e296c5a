package io.culver.mime;

import io.culver.model.Envelope;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The header fields that mail programs request for their lists of messages. Old mail keeps these in
 * the store (ADR 0089).
 *
 * <p>No name can ever be added: stored rows lack its field, and would be taken to say that the
 * message has none.
 */
public final class ListedFields {
    private static final String[] OF_ENVELOPE = {
        "date",
        "subject",
        "from",
        "sender",
        "reply-to",
        "to",
        "cc",
        "bcc",
        "in-reply-to",
        "message-id"
    };

    private static final List<String> BY_USER =
            List.of(
                    // the envelope, threads, and the recipient in events
                    String.join(" ", OF_ENVELOPE),
                    "references delivered-to",
                    // Thunderbird
                    "content-type newsgroups priority x-priority",
                    // Apple Mail
                    "x-uniform-type-identifier x-universally-unique-identifier",
                    "list-id list-unsubscribe x-spam-status x-spam-flag received-spf",
                    "authentication-results dkim-signature x-forefront-antispam-report",
                    "bimi-indicator bimi-location x-bimi-indicator-hash",
                    // K-9
                    "list-post x-k9mail-identity chat-version",
                    // Mutt and NeoMutt
                    "content-description lines list-subscribe x-label x-original-to",
                    // Roundcube
                    "disposition-notification-to",
                    // Outlook Express and its successors
                    "importance x-msmail-priority x-msoesrec x-ref");

    static final Set<String> NAMES =
            BY_USER.stream()
                    .flatMap(it -> Stream.of(it.split(" ", -1)))
                    .collect(Collectors.toUnmodifiableSet());

    private ListedFields() {}

    /** Whether a field is one of them, ignoring case. */
    public static boolean includes(String name) {
        return NAMES.contains(name.toLowerCase(Locale.ROOT));
    }

    /** A shorter header in which every reader finds the same listed fields, octet for octet. */
    public static byte[] of(byte[] header) {
        long lines = IntStream.range(0, header.length).filter(it -> header[it] == '\n').count();
        if (lines >= MimeLimits.HEADER_LINES_MAX) {
            return header; // in a shorter one, parsers would reach fields that they now leave out
        }
        var listed = new ByteArrayOutputStream();
        try (var filter = HeaderFieldsFilter.only(NAMES, listed)) {
            filter.write(header);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return listed.toByteArray();
    }

    /**
     * The envelope of a message with these fields. Old mail relies on the result never changing.
     */
    public static Envelope envelope(byte[] fields) {
        return EnvelopeReader.read(HeaderBlock.of(fields, OF_ENVELOPE), new ParseBudget());
    }
}
