package io.culver.perf.ageing;

import io.culver.testkit.imap.ImapClient;
import java.util.List;

/** What the parts do in a session that has selected INBOX. */
final class Sessions {
    private static final int AT_ONCE = 250;

    private Sessions() {}

    /** Adds messages of one line: they take as many ids and rows as others. */
    static void appendTiny(ImapClient session, int count) {
        for (int left = count; left > 0; left -= AT_ONCE) {
            var command = new StringBuilder("APPEND INBOX");
            for (int i = 0; i < Math.min(left, AT_ONCE); i++) {
                command.append(
                        literal(
                                "From: shop@example.com\r\nSubject: offer "
                                        + (left - i)
                                        + "\r\n\r\nBuy now.\r\n"));
            }
            session.command(command.toString()).orThrow();
        }
    }

    static void expunge(ImapClient session, String numbers) {
        session.command("STORE " + numbers + " +FLAGS.SILENT (\\Deleted)").orThrow();
        session.command("EXPUNGE").orThrow();
    }

    static int count(ImapClient session) {
        return Integer.parseInt(
                session.command("SEARCH RETURN (COUNT) ALL")
                        .orThrow()
                        .untagged()
                        .getLast()
                        .text()
                        .replaceFirst(".* ", ""));
    }

    /** 128 KiB of changes write a checkpoint, as the account's daily eviction from memory would. */
    static void checkpoint(ImapClient session) {
        for (String letter : List.of("a", "b", "c")) {
            session.command(
                            "SETMETADATA INBOX (/private/comment"
                                    + literal(letter.repeat(46_000))
                                    + ")")
                    .orThrow();
        }
        session.command("SETMETADATA INBOX (/private/comment NIL)").orThrow();
    }

    private static String literal(String text) {
        return " {" + text.length() + "+}\r\n" + text;
    }
}
