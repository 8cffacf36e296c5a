package io.culver.imap.pop3;

import io.culver.imap.protocol.Code;
import io.culver.imap.protocol.Extension;
import io.culver.imap.protocol.Grammar;
import io.culver.imap.protocol.Mechanism;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Session;
import io.culver.imap.protocol.Status;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** The commands of POP3, except those that log users in. RFC 1939, RFC 2449, RFC 6856 */
public final class Pop3 implements Extension {
    private static final String MECHANISM = "AUTH=";

    @Override
    public void extend(Grammar grammar) {
        Stream.of(
                        "TOP",
                        "UIDL",
                        "RESP-CODES",
                        "AUTH-RESP-CODE",
                        "PIPELINING",
                        "EXPIRE NEVER",
                        "UTF8 USER",
                        "IMPLEMENTATION Culver")
                .forEach(grammar::capability);
        grammar.dialect(new Pop3Dialect())
                .command(new Pop3Command("CAPA", Pop3::capabilities))
                .command(new Pop3Command("UTF8", (session, _) -> utf8(session)))
                .command(new Pop3Command("QUIT", (session, _) -> quit(session)))
                .command(new MaildropCommand("STAT", 0, 0, (_, drop, _) -> stat(drop)))
                .command(
                        new MaildropCommand(
                                "LIST",
                                0,
                                1,
                                (of, drop, out) ->
                                        list(of, drop, it -> Long.toString(drop.size(it)), out)))
                .command(
                        new MaildropCommand(
                                "UIDL", 0, 1, (of, drop, out) -> list(of, drop, drop::uidl, out)))
                .command(new MaildropCommand("RETR", 1, 1, Pop3::retrieve))
                .command(new MaildropCommand("TOP", 2, 2, Pop3::top))
                .command(
                        new MaildropCommand(
                                "DELE",
                                1,
                                1,
                                (of, drop, _) -> drop.delete(drop.find(of.getFirst()))))
                .command(new MaildropCommand("RSET", 0, 0, (_, drop, _) -> reset(drop)))
                .command(new MaildropCommand("NOOP", 0, 0, (_, _, _) -> Reply.ok("Done")));
    }

    /** SASL stays after the login. RFC 2449 §5, RFC 5034 §3 */
    private static Reply capabilities(Session session, Responder out) {
        List<String> lines = new ArrayList<>(session.grammar().capabilities(session));
        lines.removeIf(it -> it.startsWith(MECHANISM));
        List<String> mechanisms = mechanisms(session);
        if (!mechanisms.isEmpty()) {
            lines.add("SASL " + String.join(" ", mechanisms));
        }
        return Pop3Dialect.multiLine(
                "Capabilities follow",
                response -> lines.forEach(it -> response.atom(it).crlf()),
                out);
    }

    /**
     * The response to AUTH without an argument. No RFC has it, but programs older than CAPA ask so.
     */
    public static Reply listMechanisms(Session session, Responder out) {
        List<String> lines = mechanisms(session);
        return Pop3Dialect.multiLine(
                "Mechanisms follow",
                response -> lines.forEach(it -> response.atom(it).crlf()),
                out);
    }

    private static List<String> mechanisms(Session session) {
        if (!session.canLogIn() && !session.isLoggedIn()) {
            return List.of();
        }
        return session.grammar().mechanisms().all().stream()
                .filter(it -> it.isOffered(session))
                .map(Mechanism::name)
                .toList();
    }

    // Deviates from RFC 6856 §2.1: without this command, too, messages are sent as they are stored.
    private static Reply utf8(Session session) {
        return session.isLoggedIn()
                ? Reply.bad("Command is not valid in this state")
                : Reply.ok("UTF-8 is enabled");
    }

    /** The connection ends even if the marked messages stay. RFC 1939 §6 */
    private static Reply quit(Session session) {
        try {
            session.attached(Maildrop.class).ifPresent(Maildrop::update);
            return new Reply.Finished(Status.ok("Logging out"), Reply.Next.CLOSE);
        } catch (MailException failure) {
            return new Reply.Disconnect(
                    Status.bye(
                            Code.UNAVAILABLE,
                            failure.error() == MailError.OUTCOME_UNKNOWN
                                    ? "Deleted messages may not be removed"
                                    : "Deleted messages are not removed: " + reason(failure)));
        }
    }

    /** The texts of other errors are not for clients. */
    private static String reason(MailException failure) {
        return failure.error() == MailError.CANNOT || failure.error() == MailError.LIMIT
                ? String.valueOf(failure.getMessage())
                : "Try again later";
    }

    private static Reply stat(Maildrop drop) {
        LongSummaryStatistics sizes = drop.present().mapToLong(drop::size).summaryStatistics();
        return Reply.ok(sizes.getCount() + " " + sizes.getSum());
    }

    /** A scan listing or a unique-id listing, of one message or of all. */
    private static Reply list(
            List<Long> number, Maildrop drop, IntFunction<String> value, Responder out) {
        if (!number.isEmpty()) {
            return Reply.ok(number.getFirst() + " " + value.apply(drop.find(number.getFirst())));
        }
        return Pop3Dialect.multiLine(
                "Listing follows",
                lines ->
                        drop.present()
                                .forEach(index ->
                                        lines.number(index + 1L)
                                                .space()
                                                .atom(value.apply(index))
                                                .crlf()),
                out);
    }

    private static Reply retrieve(List<Long> number, Maildrop drop, Responder out) {
        int index = drop.find(number.getFirst());
        return Pop3Dialect.multiLine(
                drop.size(index) + " octets",
                lines -> drop.write(index, MessageWriter.ALL, lines),
                out);
    }

    private static Reply top(List<Long> arguments, Maildrop drop, Responder out) {
        int index = drop.find(arguments.getFirst());
        return Pop3Dialect.multiLine(
                "Top of message follows",
                lines -> drop.write(index, arguments.getLast(), lines),
                out);
    }

    private static Reply reset(Maildrop drop) {
        drop.reset();
        return Reply.ok("No message is marked");
    }
}
