package io.culver.imap.extension.catenate;

import io.culver.model.MailboxName;
import io.culver.model.NameForm;
import io.culver.model.Uid;
import io.culver.model.UidValidity;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The URL of one of the user's messages, or of a part of it: {@code iabsolute-path} with {@code
 * imessagepart}. RFC 5092 §11
 *
 * @param section {@code section [partial]}, in the syntax of FETCH
 */
record MessageUrl(MailboxName mailbox, Optional<UidValidity> uidValidity, Uid uid, String section) {

    /**
     * Does not match URLs of other servers, of other users and of message lists, nor paths relative
     * to the selected mailbox, which RFC 5092 §7.2 forbids. The slash before a parameter is
     * optional, because an example of RFC 4469 lacks it.
     */
    private static final Pattern FORM =
            Pattern.compile(
                    "/(?<mailbox>[^/;?][^;?]*?)"
                            + "(;UIDVALIDITY=(?<validity>\\d{1,10}))?"
                            + "/?;UID=(?<uid>\\d{1,10})"
                            + "(/?;SECTION=(?<section>[^;?]+?))?"
                            + "(/?;PARTIAL=(?<offset>\\d{1,18})(\\.(?<length>\\d{1,18}))?)?",
                    Pattern.CASE_INSENSITIVE);

    /** The length in {@code partial-range} is optional, but FETCH requires one. */
    private static final String TO_THE_END = Long.toString(Long.MAX_VALUE);

    /** Returns empty if {@code url} is not the URL of a message on this server. */
    static Optional<MessageUrl> parse(String url, NameForm names) {
        Matcher parts = FORM.matcher(url);
        if (!parts.matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    new MessageUrl(
                            names.toStored(decoded(parts.group("mailbox"))),
                            part(parts, "validity").map(it -> new UidValidity(Long.parseLong(it))),
                            new Uid(Long.parseLong(parts.group("uid"))),
                            section(parts)));
        } catch (IllegalArgumentException impossible) {
            return Optional.empty();
        }
    }

    private static String section(Matcher parts) {
        String section = "[" + part(parts, "section").map(MessageUrl::decoded).orElse("") + "]";
        String length = part(parts, "length").orElse(TO_THE_END);
        return section + part(parts, "offset").map(it -> "<" + it + "." + length + ">").orElse("");
    }

    private static Optional<String> part(Matcher parts, String name) {
        return Optional.ofNullable(parts.group(name));
    }

    /**
     * Decodes {@code pct-encoded} as UTF-8. A plus sign stays: only in HTML forms does it mean a
     * space.
     */
    private static String decoded(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }
}
