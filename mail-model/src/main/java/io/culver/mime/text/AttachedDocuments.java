package io.culver.mime.text;

import io.culver.model.BodyFields;
import io.culver.model.BodyPart;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Finds the parts of a message that may be documents: all but text parts, which are searched as
 * text, and types without words, such as images. RTF counts as a document.
 */
public final class AttachedDocuments {
    private static final Set<String> WITHOUT_WORDS = Set.of("image", "audio", "video", "font");

    private static final Set<String> SIGNATURES =
            Set.of(
                    "pgp-signature",
                    "pgp-encrypted",
                    "pgp-keys",
                    "pkcs7-signature",
                    "x-pkcs7-signature",
                    "pkcs7-mime",
                    "x-pkcs7-mime");

    private AttachedDocuments() {}

    /** Returns these parts in the order of the message, including those of embedded messages. */
    public static List<BodyPart.Leaf> of(BodyPart message) {
        List<BodyPart.Leaf> found = new ArrayList<>();
        for (BodyPart part : TextSpans.parts(message)) {
            if (part instanceof BodyPart.Leaf leaf
                    && leaf.body().length() > 0
                    && mayBeDocument(leaf.fields())) {
                found.add(leaf);
            }
        }
        return found;
    }

    private static boolean mayBeDocument(BodyFields fields) {
        String type = fields.type().octets().toLowerCase(Locale.ROOT);
        String subtype = fields.subtype().octets().toLowerCase(Locale.ROOT);
        return switch (type) {
            case "text" ->
                    subtype.equals("rtf"); // its octets are markup, which has to be interpreted
            case "multipart" -> false; // a malformed one, which cannot be parsed
            case "application" -> !SIGNATURES.contains(subtype);
            default -> !WITHOUT_WORDS.contains(type);
        };
    }
}
