package io.culver.mime;

import io.culver.model.BodyFields;
import io.culver.model.BodyPart;
import io.culver.model.RawText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Decides whether a message gets a paper clip: whether it has a file for its reader. Parts that
 * only serve to display or to verify the message are none, whatever their disposition says. RFC
 * 8621 §4.1.4
 */
public final class Attachments {
    /** Subtypes of signatures, of encrypted messages, and of reports for programs. */
    private static final Set<String> MACHINERY =
            Set.of(
                    "pgp-signature",
                    "pkcs7-signature",
                    "x-pkcs7-signature",
                    "applefile",
                    "delivery-status",
                    "global-delivery-status",
                    "disposition-notification",
                    "feedback-report",
                    "rfc822-headers",
                    "global-headers");

    private static final Set<String> BODIES = Set.of("plain", "html", "enriched");

    /** Only HTML can show another part in its text. */
    private final boolean hasHtml;

    private final Optional<BodyPart> first;

    private Attachments(BodyPart message) {
        List<BodyPart> leaves = BodyLists.leaves(message);
        hasHtml = leaves.stream().anyMatch(it -> it.fields().is("text", "html"));
        first = leaves.stream().findFirst();
    }

    public static boolean areIn(BodyPart message) {
        return new Attachments(message).hasFile(message, "mixed");
    }

    /**
     * @param parent the subtype of the multipart around it
     */
    private boolean hasFile(BodyPart part, String parent) {
        BodyFields fields = part.fields();
        String subtype = lower(fields.subtype());
        return switch (part) {
            case BodyPart.Multipart it ->
                    !subtype.equals("encrypted")
                            && it.parts().stream().anyMatch(inner -> hasFile(inner, subtype));
            case BodyPart.Embedded it ->
                    (!parent.equals("report")
                                    && (isNamed(fields) || !hasDisposition(fields, "inline")))
                            || areIn(it.content());
            case BodyPart.Leaf it ->
                    !MACHINERY.contains(subtype)
                            && !isShownInHtml(fields, parent)
                            && !isBody(it, parent);
        };
    }

    /** Gmail gives attached photos an id, too, but keeps them outside the related parts. */
    private boolean isShownInHtml(BodyFields fields, String parent) {
        boolean isResource =
                Set.of("image", "font").contains(lower(fields.type()))
                        || fields.is("text", "css")
                        || MessageText.fileName(fields)
                                .filter(it -> it.matches("(?i).*\\.(png|gif|jpe?g)"))
                                .isPresent();
        return hasHtml
                && isResource
                && (fields.id().isPresent() || fields.location().isPresent())
                && (parent.equals("related") || !hasDisposition(fields, "attachment"));
    }

    private boolean isBody(BodyPart part, String parent) {
        BodyFields fields = part.fields();
        if (lower(fields.subtype()).endsWith("pkcs7-mime")) {
            return first.equals(Optional.of(part)); // otherwise it is a signed file
        }
        if (!lower(fields.type()).equals("text") || hasDisposition(fields, "attachment")) {
            return false;
        }
        return parent.equals("alternative")
                || (BODIES.contains(lower(fields.subtype()))
                        && (!isNamed(fields) || first.equals(Optional.of(part))));
    }

    private static boolean isNamed(BodyFields fields) {
        return MessageText.fileName(fields).isPresent();
    }

    static boolean hasDisposition(BodyFields fields, String type) {
        return fields.disposition()
                .filter(it -> it.type().octets().equalsIgnoreCase(type))
                .isPresent();
    }

    private static String lower(RawText name) {
        return name.octets().toLowerCase(Locale.ROOT);
    }
}
