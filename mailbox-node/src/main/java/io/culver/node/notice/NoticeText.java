package io.culver.node.notice;

import io.culver.node.past.RowId;
import io.culver.node.past.timeline.Burst;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.Locale;

/**
 * The message about a loss, in each language of the console. It gets the number of messages, the
 * mailbox and the link.
 */
public enum NoticeText {
    EN(
            "%d messages were deleted",
            """
            %d messages of the folder "%s" were just deleted, or moved to Trash or Junk.

            If that was not intended, you can see which device did it, and undo it:

            %s

            If it was intended, you need to do nothing.
            """),
    DE(
            "%d Nachrichten wurden entfernt",
            """
            %d Nachrichten des Ordners "%s" wurden soeben gelöscht oder in den Papierkorb oder Spam-Ordner verschoben.

            Falls das ein Versehen war, sehen Sie hier, welches Gerät es war, und können es rückgängig machen:

            %s

            Falls es Absicht war, müssen Sie nichts tun.
            """);

    private final String subject;
    private final String body;

    NoticeText(String subject, String body) {
        this.subject = subject;
        this.body = body;
    }

    /** RFC 5322 §3.6, RFC 3834 §5 */
    byte[] message(Burst loss, RowId row, URI console, Instant now) {
        long count = loss.emails().size();
        String text =
                String.format(
                        Locale.ROOT,
                        body,
                        count,
                        loss.mailbox().name(),
                        console.resolve("/timeline/row?row=" + row));
        return String.join(
                        "\r\n",
                        "From: <postmaster@" + console.getHost() + ">",
                        "Subject: " + String.format(Locale.ROOT, subject, count),
                        "Date: "
                                + DateTimeFormatter.RFC_1123_DATE_TIME.format(
                                        now.atOffset(ZoneOffset.UTC)),
                        "Message-ID: <" + row + "@" + console.getHost() + ">",
                        "Auto-Submitted: auto-generated",
                        "MIME-Version: 1.0",
                        "Content-Type: text/plain; charset=utf-8",
                        "Content-Transfer-Encoding: base64",
                        "",
                        Base64.getMimeEncoder()
                                .encodeToString(
                                        text.replace("\n", "\r\n")
                                                .getBytes(StandardCharsets.UTF_8)),
                        "")
                .getBytes(StandardCharsets.US_ASCII);
    }
}
