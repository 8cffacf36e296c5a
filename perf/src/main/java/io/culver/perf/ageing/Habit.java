package io.culver.perf.ageing;

import io.culver.perf.server.WholeCulver;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.Pop3Client;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/** What the user of an account does with new mail. */
enum Habit {
    KEEPER,
    /** Deletes a third of the new messages, and as many old ones as stay. */
    TIDY,
    /** Moves half to Junk, which expires. */
    JUNK,
    /** Downloads and deletes all. */
    POP,
    /** As {@link #TIDY}, under legal hold. */
    HELD;

    String login() {
        return name().toLowerCase(Locale.ROOT);
    }

    void sortOut(ImapClient session, int arrived) {
        int last = Sessions.count(session);
        switch (this) {
            case KEEPER -> {}
            case TIDY, HELD ->
                    Sessions.expunge(
                            session,
                            "1:%s,%s:*".formatted(arrived - arrived / 3, last - arrived / 3 + 1));
            case JUNK ->
                    session.command("MOVE %s:* Junk".formatted(last - arrived / 2 + 1)).orThrow();
            case POP -> Sessions.expunge(session, "1:*");
        }
    }

    void liveOneDay(WholeCulver server, List<byte[]> mail) throws IOException {
        server.deliver(login(), mail);
        try (ImapClient session = server.inbox(login())) {
            if (this == POP) {
                download(server, mail.size());
            } else {
                session.command(
                                "FETCH %s:* (ENVELOPE BODY[])"
                                        .formatted(Sessions.count(session) - mail.size() + 1))
                        .orThrow();
                session.command("SEARCH TEXT invoice").orThrow();
                sortOut(session, mail.size());
            }
            Sessions.checkpoint(session);
        }
    }

    private void download(WholeCulver server, int count) throws IOException {
        try (Pop3Client session = server.pop3(login())) {
            for (int number = 1; number <= count; number++) {
                session.lines("RETR " + number);
                session.command("DELE " + number);
            }
            String reply = session.command("QUIT");
            if (!reply.startsWith("+OK")) {
                throw new IOException(reply);
            }
        }
    }
}
