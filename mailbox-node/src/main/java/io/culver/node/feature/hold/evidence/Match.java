package io.culver.node.feature.hold.evidence;

import io.culver.mime.MessageText;
import io.culver.mime.MimeLimits;
import io.culver.mime.TransferEncoding;
import io.culver.mime.text.AttachedDocuments;
import io.culver.mime.text.FoldedMail;
import io.culver.mime.text.MailText;
import io.culver.mime.text.TextSpans;
import io.culver.model.BodyPart;
import io.culver.model.MessageMeta;
import io.culver.model.Span;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Whether a message has the texts of a query. In doubt, the answer is never {@link #NO}. */
enum Match {
    YES,
    NO,
    /** Not in its text, but maybe in a part that is none. */
    DOCUMENTS,
    /** Not within {@link MimeLimits}, but maybe beyond them. */
    TOO_LONG;

    private static final Pattern QUOTE_MARKS = Pattern.compile("\n[> \t]*+");

    /**
     * Begins what is encrypted or attached inside a text: by OpenPGP, or by uuencode. RFC 9580 §6.2
     */
    private static final Pattern ARMOURED =
            Pattern.compile("(?m)-----BEGIN PGP MESSAGE|^begin(-base64)? [0-7]{3,4} \\S");

    static Match of(Query query, StoredMessage message) {
        if (query.needsHeader() && !query.matchesHeader(FoldedMail.of(message.header()))) {
            return hasLongHeader(message.meta()) ? TOO_LONG : NO;
        }
        if (query.text().isEmpty()) {
            return YES;
        }
        MailText text = message.text();
        if (query.matchesText(FoldedMail.of(text))
                || query.matchesText(FoldedMail.of(unquoted(text)))) {
            return YES;
        }
        BodyPart structure = message.meta().structure();
        if (!AttachedDocuments.of(structure).isEmpty()
                || text.body().stream().anyMatch(ARMOURED.asPredicate())
                || parts(structure).anyMatch(it -> isOpaque(it) || MessageText.hasNoParts(it))) {
            return DOCUMENTS;
        }
        boolean isCut =
                hasLongHeader(message.meta())
                        || text.chars() >= MimeLimits.SEARCHED_CHARS_MAX
                        || TextSpans.of(structure).stream().mapToLong(Span::length).sum()
                                >= MimeLimits.SEARCHED_OCTETS_MAX
                        || parts(structure).count() >= MimeLimits.PARTS_MAX;
        return isCut ? TOO_LONG : NO;
    }

    /** The texts with quotations, without the marks that break their phrases. */
    private static MailText unquoted(MailText text) {
        return new MailText(
                text.email(),
                List.of(),
                List.of(),
                text.body().stream()
                        .filter(it -> it.contains("\n>") || it.contains("\n >"))
                        .map(it -> QUOTE_MARKS.matcher(it).replaceAll(" "))
                        .toList());
    }

    private static boolean hasLongHeader(MessageMeta meta) {
        if (meta.structure().header().length() < MimeLimits.HEADER_LINES_MAX) {
            return false;
        }
        return meta.header()
                .map(it -> it.octets().lines().count() >= MimeLimits.HEADER_LINES_MAX)
                .orElse(true);
    }

    /** Parts that have words, and that the search service cannot read either. */
    private static boolean isOpaque(BodyPart part) {
        return part instanceof BodyPart.Leaf
                && part.body().length() > 0
                && (TransferEncoding.of(part.fields().encoding()).isEmpty()
                        || part.fields().type().octets().equalsIgnoreCase("multipart")
                        || part.fields()
                                .subtype()
                                .octets()
                                .toLowerCase(Locale.ROOT)
                                .endsWith("pkcs7-mime"));
    }

    private static Stream<BodyPart> parts(BodyPart part) {
        Stream<BodyPart> below =
                switch (part) {
                    case BodyPart.Leaf _ -> Stream.empty();
                    case BodyPart.Multipart it -> it.parts().stream().flatMap(Match::parts);
                    case BodyPart.Embedded it -> parts(it.content());
                };
        return Stream.concat(Stream.of(part), below);
    }
}
