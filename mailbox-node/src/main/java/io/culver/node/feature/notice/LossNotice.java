package io.culver.node.feature.notice;

import io.culver.model.LoginName;
import io.culver.model.Origin;
import io.culver.model.login.ProgramName;
import io.culver.model.sieve.MailLines;
import io.culver.node.feature.past.history.Author;
import io.culver.node.feature.past.history.EmailSet;
import io.culver.node.feature.past.timeline.Loss;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The message about lost mail, as plain text and as HTML. It loads nothing from a server. RFC 5322
 * §3.6, RFC 3834 §5
 *
 * @param losses the largest first
 */
record LossNotice(Letterhead head, NoticeText.Words words, List<Loss> losses) {
    /** Losses that get a line of their own. */
    static final int LINES = 5;

    /** Characters that are shown of a name. */
    static final int NAME_LENGTH = 40;

    private static final Pattern QUOTE =
            Pattern.compile("[\"„‟″＂〝〞❝❞ʺ\\p{Pi}\\p{Pf}&&[^’]]|['’]{2,}");
    private static final Pattern INVISIBLE =
            Pattern.compile("[\\p{C}\\p{Z}&&[^\\x{200c}\\x{200d}]]+");
    private static final Pattern DOT_OF_HOST = Pattern.compile("\\.(?=[\\p{L}\\p{N}])");

    /** The messages of these losses; one that was in several mailboxes counts once. */
    static long count(List<Loss> losses) {
        EmailSet all = new EmailSet();
        losses.forEach(it -> all.addAll(it.gone()));
        return all.size();
    }

    byte[] message(UUID id, Instant now) {
        String rest =
                """
                Date: %s
                Message-ID: <%s@%s>
                Auto-Submitted: auto-generated
                MIME-Version: 1.0
                Content-Type: multipart/alternative; boundary=notice

                %s%s--notice--
                """
                        .formatted(
                                DateTimeFormatter.RFC_1123_DATE_TIME.format(
                                        now.atOffset(ZoneOffset.UTC)),
                                id,
                                head.console().getHost(),
                                part("plain", plain()),
                                part("html", html()));
        String subject = MailLines.field("Subject", words.subject().formatted(count(losses)));
        return withLineEnds(head.fields() + subject + rest);
    }

    private static String part(String subtype, String text) {
        return """
        --notice
        Content-Type: text/%s; charset=utf-8
        Content-Transfer-Encoding: base64

        %s
        """
                .formatted(subtype, Base64.getMimeEncoder().encodeToString(withLineEnds(text)));
    }

    private static byte[] withLineEnds(String text) {
        return text.replaceAll("\r?\n", "\r\n").getBytes(StandardCharsets.UTF_8);
    }

    String plain() {
        String list = lines().stream().map(it -> "- " + it).collect(Collectors.joining("\n"));
        return String.join("\n\n", lead(), list, advice(), link(), trust(), head.provider()) + "\n";
    }

    String html() {
        String list =
                lines().stream()
                        .map(it -> "<li>" + escaped(it) + "</li>")
                        .collect(Collectors.joining());
        return """
        <!DOCTYPE html>
        <html><body><div style="font: 16px/1.5 sans-serif; margin: auto; max-width: 36em">
        <h1 style="border-bottom: 4px solid %s; font-size: 1.3em; padding-bottom: .4em">%s</h1>
        <p>%s</p>
        <ul>%s</ul>
        <p>%s</p>
        <p><a href="%s"><b>%s</b></a></p>
        <p style="font-size: .875em">%s</p>
        </div></body></html>
        """
                .formatted(
                        escaped(head.colour()),
                        escaped(head.provider()),
                        escaped(lead()),
                        list,
                        advice(),
                        escaped(link()),
                        words.link(),
                        escaped(trust()));
    }

    private String lead() {
        return words.lead()
                .formatted(
                        count(losses), head.user().map(LoginName::value).orElse(words.mailbox()));
    }

    /** Their numbers add up to the total: a message counts in its first mailbox. */
    private List<String> lines() {
        EmailSet named = new EmailSet();
        List<String> lines = new ArrayList<>();
        for (Loss it : losses) {
            EmailSet own = it.gone().minus(named);
            if (lines.size() < LINES && !own.isEmpty()) {
                String folder =
                        it.mailbox().isInbox() ? words.inbox() : harmless(it.mailbox().value());
                lines.add(words.loss().formatted(own.size(), folder, device(it.author())));
                named.addAll(own);
            }
        }
        long more = count(losses) - named.size();
        if (more > 0) {
            lines.add(words.more().formatted(more));
        }
        return lines;
    }

    private String device(Author author) {
        if (author.guest().isPresent()) {
            return author.guestName().map(LoginName::value).orElse(words.guest());
        }
        var program =
                ProgramName.of(
                        author.origin() instanceof Origin.Login it ? it.client().program() : "");
        String name = program.name();
        return name.isEmpty()
                ? words.unnamed()
                : harmless(
                        program.system()
                                .map(it -> words.onSystem().formatted(name, it))
                                .orElse(name));
    }

    /**
     * Guests name folders, too. Their words must not pass for the provider's: they cannot close the
     * quotes, begin a line, or become a link.
     */
    private static String harmless(String name) {
        String text = INVISIBLE.matcher(QUOTE.matcher(name).replaceAll("_")).replaceAll(" ");
        text = DOT_OF_HOST.matcher(text).replaceAll("·").replace(":/", " ");
        return text.codePointCount(0, text.length()) <= NAME_LENGTH
                ? text
                : text.substring(0, text.offsetByCodePoints(0, NAME_LENGTH)) + "…";
    }

    private String advice() {
        boolean hasPop3 = losses.stream().anyMatch(it -> Removals.isPop3(it.author().origin()));
        return hasPop3 ? words.pop3() + " " + words.advice() : words.advice();
    }

    private String link() {
        return head.console().resolve("/timeline").toString();
    }

    private String trust() {
        return words.trust().formatted(head.console().getAuthority());
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
