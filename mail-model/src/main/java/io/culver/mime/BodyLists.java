package io.culver.mime;

import io.culver.model.BodyPart;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The parts that a program displays as text or as HTML, and those that it offers as attachments.
 * RFC 8621 §4.1.4
 */
public record BodyLists(List<BodyPart> text, List<BodyPart> html, List<BodyPart> attachments) {
    private static final Set<String> MEDIA = Set.of("image", "audio", "video");

    public static BodyLists of(BodyPart message) {
        var lists = new BodyLists(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        lists.collect(List.of(message), "mixed", false, true, true);
        Set<BodyPart> asText = new HashSet<>(lists.text);
        Set<BodyPart> asHtml = new HashSet<>(lists.html);
        for (BodyPart it : leaves(message)) {
            if (isMedia(it)
                    ? !asText.contains(it) || !asHtml.contains(it)
                    : !asText.contains(it) && !asHtml.contains(it)) {
                lists.attachments.add(it);
            }
        }
        return lists;
    }

    /** All parts but multiparts, in their order. An attached message is one part. */
    public static List<BodyPart> leaves(BodyPart part) {
        return part instanceof BodyPart.Multipart it
                ? it.parts().stream().flatMap(inner -> leaves(inner).stream()).toList()
                : List.of(part);
    }

    /**
     * Within a branch of an alternative, the first text decides to which list the following parts
     * belong.
     */
    private void collect(
            List<BodyPart> parts,
            String subtype,
            boolean isInBranch,
            boolean toText,
            boolean toHtml) {
        boolean isChoice = subtype.equalsIgnoreCase("alternative");
        boolean fillsText = toText;
        boolean fillsHtml = toHtml;
        int textBefore = text.size();
        int htmlBefore = html.size();
        for (int i = 0; i < parts.size(); i++) {
            BodyPart part = parts.get(i);
            boolean isPlain = part.fields().is("text", "plain");
            boolean isHtml = part.fields().is("text", "html");
            if (part instanceof BodyPart.Multipart inner) {
                collect(
                        inner.parts(),
                        inner.fields().subtype().octets(),
                        isInBranch || isChoice,
                        fillsText,
                        fillsHtml);
            } else if ((isPlain || isHtml || isMedia(part)) && isDisplayed(part, i == 0, subtype)) {
                if (isInBranch && !isChoice) {
                    fillsText &= !isHtml;
                    fillsHtml &= !isPlain;
                }
                if (fillsText && (isPlain || !isChoice)) {
                    text.add(part);
                }
                if (fillsHtml && (isHtml || !isChoice)) {
                    html.add(part);
                }
            }
        }
        if (isChoice && toText && toHtml) {
            if (text.size() == textBefore) {
                text.addAll(html.subList(htmlBefore, html.size()));
            } else if (html.size() == htmlBefore) {
                html.addAll(text.subList(textBefore, text.size()));
            }
        }
    }

    private static boolean isDisplayed(BodyPart part, boolean isFirst, String subtype) {
        return !Attachments.hasDisposition(part.fields(), "attachment")
                && (isFirst
                        || (!subtype.equalsIgnoreCase("related")
                                && (isMedia(part)
                                        || MessageText.fileName(part.fields()).isEmpty())));
    }

    private static boolean isMedia(BodyPart part) {
        return MEDIA.contains(part.fields().type().octets().toLowerCase(Locale.ROOT));
    }
}
