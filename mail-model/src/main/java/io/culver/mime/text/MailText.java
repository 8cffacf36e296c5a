package io.culver.mime.text;

import io.culver.mime.MimeLimits;
import io.culver.model.EmailId;
import java.util.List;
import java.util.stream.Stream;

/**
 * The searchable text of one message, decoded.
 *
 * @param header the message's own header fields, and addresses in the form of the ENVELOPE
 * @param partHeader the values in the headers of its MIME parts
 * @param body text parts, names of attachments, embedded messages, and the text of attached
 *     documents
 * @param skipped encodes which attached documents are missing or cut short; 0 if none
 */
public record MailText(
        EmailId email,
        List<Field> header,
        List<String> partHeader,
        List<String> body,
        int skipped) {
    public MailText {
        header = List.copyOf(header);
        partHeader = List.copyOf(partHeader);
        body = List.copyOf(body);
    }

    /** A message without skipped documents. */
    public MailText(EmailId email, List<Field> header, List<String> partHeader, List<String> body) {
        this(email, header, partHeader, body, 0);
    }

    /** The same message with further texts in its body, and these skipped documents. */
    public MailText with(List<String> texts, int nowSkipped) {
        List<String> all = Stream.concat(body.stream(), texts.stream()).toList();
        return new MailText(email, header, partHeader, all, nowSkipped);
    }

    /** The length of all texts. */
    public long chars() {
        long chars = 0;
        for (Field field : header) {
            chars += field.name.length() + field.value.length();
        }
        return chars + length(partHeader) + length(body);
    }

    private static long length(List<String> texts) {
        return texts.stream().mapToLong(String::length).sum();
    }

    /**
     * Whether header fields of this name can be searched. RFC 5322 §2.2
     *
     * @param name case-folded
     */
    public static boolean isFieldName(String name) {
        return name.length() <= MimeLimits.FIELD_NAME_OCTETS_MAX
                && name.chars().allMatch(c -> c > ' ' && c < 0x7F && c != ':');
    }

    /** A header field, its value unfolded. */
    public record Field(String name, String value) {}
}
