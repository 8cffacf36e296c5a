package io.culver.imap.dialogue;

import static io.culver.proto.dialogue.DialogueLog.HIDDEN;

import io.culver.imap.wire.OctetSink;
import io.culver.imap.wire.Sensitivity;
import io.culver.proto.dialogue.DialogueLimits;
import io.culver.proto.dialogue.DialogueLog;
import io.culver.proto.dialogue.LoggedText;
import io.culver.proto.dialogue.Side;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Logs responses on their way to the client, divided into lines and literals as the client divides
 * them. RFC 9051 §2.2.2
 */
final class ResponseLines implements OctetSink {

    /** Octets at the end of a long line that are kept: they may announce a literal. */
    private static final int TAIL = 24;

    /** Octets at its beginning that are kept: more than the log shows, so that it marks the cut. */
    private static final int HEAD = DialogueLimits.LINE + 1;

    private static final Pattern LITERAL = Pattern.compile("\\{(\\d{1,18})}\\z");

    /** The items whose strings are dates of the store, not parts of a message. */
    private static final Pattern BEFORE_DATE = Pattern.compile("[ (](INTERNALDATE|SAVEDATE) \\z");

    /** CR LF . CR LF */
    private static final long END_OF_MESSAGE = 0x0D_0A_2E_0D_0AL;

    private final OctetSink client;
    private final DialogueLog log;
    private final SessionDialogue dialogue;
    private final StringBuilder line = new StringBuilder();

    /** That of the current response; null between responses. */
    private @Nullable Sensitivity sensitivity;

    /** Null outside literals. */
    private @Nullable LoggedText literal;

    private long literalLeft;

    /** The last five octets of a message of POP3. */
    private long lastOctets;

    ResponseLines(OctetSink client, DialogueLog log, SessionDialogue dialogue) {
        this.client = client;
        this.log = log;
        this.dialogue = dialogue;
    }

    @Override
    public void write(byte[] octets) {
        int at = 0;
        while (at < octets.length && log.isOn()) {
            if (literal == null) {
                at = readLine(octets, at);
            } else {
                at =
                        dialogue.hasLiterals()
                                ? readLiteral(literal, octets, at)
                                : readMessage(literal, octets, at);
            }
        }
        client.write(octets);
    }

    @Override
    public void onDisconnect(Runnable act) {
        client.onDisconnect(act);
    }

    private int readLiteral(LoggedText text, byte[] octets, int from) {
        int count = (int) Math.min(literalLeft, octets.length - from);
        if (sensitivity != Sensitivity.SECRET) {
            text.add(octets, from, from + count);
        }
        literalLeft -= count;
        if (literalLeft == 0) {
            text.end();
            literal = null;
        }
        return from + count;
    }

    private int readMessage(LoggedText text, byte[] octets, int from) {
        int at = from;
        while (at < octets.length && lastOctets != END_OF_MESSAGE) {
            lastOctets = (lastOctets << Byte.SIZE | (octets[at++] & 0xFF)) & 0xFF_FF_FF_FF_FFL;
        }
        text.add(octets, from, at);
        if (lastOctets == END_OF_MESSAGE) {
            text.end();
            literal = null;
            sensitivity = null;
        }
        return at;
    }

    private int readLine(byte[] octets, int from) {
        for (int at = from; at < octets.length; at++) {
            if (octets[at] == '\n') {
                endLine();
                return at + 1;
            }
            if (line.length() == HEAD + TAIL) {
                line.deleteCharAt(HEAD);
            }
            if (octets[at] != '\r') {
                line.append((char) (octets[at] & 0xFF));
            }
        }
        return octets.length;
    }

    private void endLine() {
        String head = line.substring(0, Math.min(line.length(), HEAD));
        boolean isFirst = sensitivity == null;
        Sensitivity strings = sensitivity == null ? dialogue.sensitivity(head) : sensitivity;
        if (!head.isEmpty()) {
            String shown = shown(head, strings);
            boolean isCut = line.length() > HEAD && shown.length() < HEAD;
            shown = isFirst && dialogue.takeHiddenTag() ? withoutTag(shown) : shown;
            log.line(Side.SERVER, isCut ? shown + "<cut>" : shown);
        }
        Matcher announced = LITERAL.matcher(line);
        if (dialogue.beginsMessage(head)) {
            lastOctets = END_OF_MESSAGE & 0xFF_FF;
            literal = new LoggedText(log, Side.SERVER, dialogue.shows(Sensitivity.TEXT));
        } else if (dialogue.hasLiterals() && announced.find()) {
            literalLeft = Long.parseLong(announced.group(1));
            literal = new LoggedText(log, Side.SERVER, dialogue.shows(strings));
        }
        sensitivity = literal == null ? null : strings;
        line.setLength(0);
    }

    private String shown(String head, Sensitivity strings) {
        if (strings == Sensitivity.SECRET) {
            return head.startsWith("+ ") ? "+ " + HIDDEN : HIDDEN;
        }
        return dialogue.shows(strings) ? head : withoutStrings(head);
    }

    private static String withoutTag(String response) {
        int space = response.indexOf(' ');
        return space < 0 ? HIDDEN : HIDDEN + response.substring(space);
    }

    private static String withoutStrings(String line) {
        var shown = new StringBuilder();
        int at = 0;
        for (int quote = line.indexOf('"'); quote >= 0; quote = line.indexOf('"', at)) {
            String before = line.substring(at, quote);
            at = endOfString(line, quote);
            boolean isDate = BEFORE_DATE.matcher(before).find();
            shown.append(before).append(isDate ? line.substring(quote, at) : HIDDEN);
        }
        return shown.append(line, at, line.length()).toString();
    }

    /** The index after the closing quote; the end of the line if it was cut before. */
    private static int endOfString(String line, int quote) {
        int at = quote + 1;
        while (at < line.length() && line.charAt(at) != '"') {
            at += line.charAt(at) == '\\' ? 2 : 1;
        }
        return Math.min(at + 1, line.length());
    }
}
