package io.culver.node.feature.hold.evidence;

import io.culver.mime.MessageText;
import io.culver.mime.MimeLimits;
import io.culver.mime.TransferEncoding;
import io.culver.mime.text.AttachedDocuments;
import io.culver.mime.text.FoldedMail;
import io.culver.model.BodyPart;
import io.culver.model.MessageMeta;
import java.util.Locale;
import java.util.stream.Stream;

/** Whether a message has the texts of a query. In doubt, the answer is never {@link #NO}. */
enum Match {
    YES,
    NO,
    /** Not in its text, but maybe in a part that is none. */
    DOCUMENTS,
    /** Not within {@link MimeLimits}, but maybe beyond them. */
    TOO_LONG;

    static Match of(Query query, StoredMessage message) {
        if (query.needsHeader() && !query.matchesHeader(FoldedMail.of(message.header()))) {
            return hasLongHeader(message.meta()) ? TOO_LONG : NO;
        }
        if (query.text().isEmpty()) {
            return YES;
        }
        var body = new BodySearch(query.texts());
        if (body.matches(message.text(body))) {
            return YES;
        }
        BodyPart structure = message.meta().structure();
        if (!AttachedDocuments.of(structure).isEmpty()
                || body.isArmoured()
                || parts(structure).anyMatch(it -> isOpaque(it) || MessageText.hasNoParts(it))) {
            return DOCUMENTS;
        }
        boolean isCut =
                hasLongHeader(message.meta())
                        || parts(structure).anyMatch(Match::hasLongEmbeddedHeader)
                        || parts(structure).count() >= MimeLimits.PARTS_MAX;
        return isCut ? TOO_LONG : NO;
    }

    /** By its length alone, as its lines are not counted. */
    private static boolean hasLongEmbeddedHeader(BodyPart part) {
        return part instanceof BodyPart.Embedded it
                && it.content().header().length() > MimeLimits.KEPT_HEADER_OCTETS_MAX;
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
