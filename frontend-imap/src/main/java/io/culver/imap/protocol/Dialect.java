package io.culver.imap.protocol;

import io.culver.imap.wire.ArgumentReader;
import io.culver.imap.wire.Frame;
import io.culver.imap.wire.ResponseWriter;
import io.culver.imap.wire.Sensitivity;
import java.util.regex.Pattern;

/** How commands and responses are written: as in IMAP, unless a method is overridden. */
public interface Dialect {
    Dialect IMAP = new Dialect() {};

    /** The text of a continuation request for a literal. */
    String LITERAL_PROMPT = "Ready for literal data";

    /** Status responses, and those whose strings are names. */
    Pattern WITHOUT_TEXTS =
            Pattern.compile(
                    "\\S+ (OK|NO|BAD|BYE) |\\* (ACL|ESEARCH|ID|LIST|LISTRIGHTS|LSUB|MYRIGHTS"
                            + "|NAMESPACE|QUOTA|QUOTAROOT|STATUS|XLIST) ");

    /** The name of the protocol. */
    default String protocol() {
        return "IMAP";
    }

    /**
     * Whether the strings of a response may be logged. If they are secret, all of it is.
     *
     * @param response its first line
     * @param command the name of the latest command
     */
    default Sensitivity sensitivity(String response, String command) {
        if (response.startsWith("+")) {
            boolean isPrompt = command.equals("IDLE") || response.equals("+ " + LITERAL_PROMPT);
            return isPrompt ? Sensitivity.HARMLESS : Sensitivity.SECRET;
        }
        return WITHOUT_TEXTS.matcher(response).lookingAt()
                ? Sensitivity.HARMLESS
                : Sensitivity.TEXT;
    }

    /** Reads the tag of a command. */
    default String tag(ArgumentReader in) {
        return in.tag();
    }

    /** Reads what is between the tag and the name of the command. */
    default ArgumentReader afterTag(ArgumentReader in) {
        return in.space();
    }

    /** The line that continues a command. RFC 9051 §7.6 */
    default String continuation(Frame line) {
        return line.lines().getFirst().toString();
    }

    /** Writes an untagged response. */
    default void write(Untagged response, ResponseWriter out) {
        out.atom("* ");
        response.writeTo(out);
        out.crlf();
    }

    /** Writes the response that ends a command. */
    default void write(String tag, Status status, ResponseWriter out) {
        out.atom(tag).space();
        status.writeTo(out);
        out.crlf();
    }

    /** Asks for the line that continues a command. RFC 9051 §7.6 */
    default void writeContinuation(String text, ResponseWriter out) {
        out.atom("+").space().text(text).crlf();
    }

    /**
     * Whether each line is a command that gets one response: there are no literals and no lists,
     * and no BYE beside another response.
     */
    default boolean isLineByLine() {
        return false;
    }

    /** Whether the response to a command is in memory, and has at most this many octets. */
    default boolean isReady(Frame command, Session session, long room) {
        return false;
    }

    /** Whether a message follows this first line of a response, up to a line with one dot. */
    default boolean beginsMessage(String response, String command) {
        return false;
    }

    /** Whether quoted strings may be UTF-8 without the client enabling it. */
    default boolean isUtf8() {
        return false;
    }

    /** Whether the server greets the client again after STARTTLS. */
    default boolean greetsAfterTls() {
        return false;
    }
}
