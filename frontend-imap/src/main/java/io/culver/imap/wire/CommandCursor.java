package io.culver.imap.wire;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A position in one command, with the terminals of the grammar. It skips superfluous spaces, which
 * some clients send: several between two arguments, and spaces before or after the elements of a
 * list, or at the end of the command.
 */
abstract sealed class CommandCursor permits ArgumentReader {

    private Frame frame;
    private int line;
    private FrameOctets text;
    private int at;
    private int precedingOctets;

    /** Null unless the command is logged. */
    private @Nullable EchoPosition logged;

    CommandCursor(Frame frame) {
        this.frame = frame;
        this.text = frame.lines().getFirst();
    }

    /** Skips the next character if it is this one. */
    public final boolean accept(char c) {
        if (!isNext(c)) {
            return false;
        }
        at++;
        if (c == ' ' || c == '(') {
            at = afterSpaces();
        }
        return true;
    }

    /** Whether the next character is this one. */
    public final boolean isNext(char c) {
        return peek() == c;
    }

    /** Whether this character follows after a space. */
    public final boolean isAfterSpace(char c) {
        int next = afterSpaces();
        return isNext(' ') && next < text.length() && text.charAt(next) == c;
    }

    public final boolean isAtEnd() {
        return peek() < 0 && line == frame.lines().size() - 1;
    }

    /** Throws a syntax error unless this is the end of the command. */
    public final void end() {
        if (!isAtEnd()) {
            throw error("end of command");
        }
        endEcho();
    }

    /** Skips the rest of the command, which is refused whatever it contains. */
    public final void skipRest() {
        endEcho();
        moveTo(frame.lines().size() - 1);
        at = text.length();
    }

    @CanIgnoreReturnValue
    final CommandCursor token(char c, String name) {
        if (!accept(c)) {
            throw error(name);
        }
        return this;
    }

    /**
     * Skips the next word if it is this one, in any case.
     *
     * @param word in upper case
     */
    public final boolean acceptKeyword(String word) {
        boolean isNext = isKeywordNext(word);
        at += isNext ? word.length() : 0;
        return isNext;
    }

    /**
     * Whether the next word is this one, in any case.
     *
     * @param word in upper case
     */
    public final boolean isKeywordNext(String word) {
        int end = at + word.length();
        return WordMap.isAt(text, at, word)
                && (end == text.length() || !Characters.isAtomChar(text.charAt(end)));
    }

    /** Reads all characters up to the first that is not allowed; there must be at least one. */
    public final String take(IntPredicate isAllowed, String name) {
        return text.subSequence(skip(isAllowed, name), at);
    }

    /** Reads a word like {@link #take(IntPredicate, String)}, and looks it up in the map. */
    public final <T> Optional<T> take(IntPredicate isAllowed, String name, WordMap<T> known) {
        int start = skip(isAllowed, name);
        return known.find(text, start, at);
    }

    private int skip(IntPredicate isAllowed, String name) {
        int start = at;
        while (isAllowed.test(octet())) {
            at++;
        }
        if (at == start) {
            throw error(name);
        }
        return start;
    }

    /** {@code quoted = DQUOTE *QUOTED-CHAR DQUOTE}, one character for each octet. */
    final String quoted() {
        token('"', "\"");
        int start = at;
        boolean isEscaped = false;
        for (int c = octet(); c != '"'; c = octet()) {
            if (c == '\\') {
                isEscaped = true;
                at++;
                c = octet();
                if (c != '"' && c != '\\') {
                    throw error("\\ or \" after \\");
                }
            }
            if (c < 0) {
                throw error("\"");
            }
            at++;
        }
        String written = text.subSequence(start, at++);
        return isEscaped ? unescaped(written) : written;
    }

    private static String unescaped(String written) {
        var octets = new StringBuilder(written.length());
        for (int i = 0; i < written.length(); i++) {
            i += written.charAt(i) == '\\' ? 1 : 0;
            octets.append(written.charAt(i));
        }
        return octets.toString();
    }

    /**
     * {@code literal}, one character for each octet.
     *
     * @param mayBeBinary whether {@code literal8}, which may contain NUL, is allowed as well
     */
    final String literal(boolean mayBeBinary) {
        boolean isBinary = isLiteralNext() && frame.literals().get(line).isBinary();
        if (!isLiteralNext() || (isBinary && !mayBeBinary)) {
            throw error("string");
        }
        String octets = frame.literals().get(line).octets().toString();
        if (!isBinary && octets.indexOf('\0') >= 0) {
            throw error("literal without NUL");
        }
        if (logged != null) {
            logged.advance(text, at);
            logged.echo.literal(frame.literals().get(line), logged.sensitivity());
        }
        precedingOctets += text.length();
        moveTo(line + 1);
        return octets;
    }

    final boolean isLiteralNext() {
        return at == text.length() && line < frame.literals().size();
    }

    /** Whether a streamed literal follows, which is read as it arrives. */
    public final boolean isStreamNext() {
        return isAtEnd() && frame.stream().isPresent();
    }

    /** The streamed literal that follows. */
    public final LiteralStream literalStream() {
        if (!isStreamNext()) {
            throw error("literal");
        }
        LiteralStream stream = frame.stream().orElseThrow(() -> error("literal"));
        if (logged == null) {
            return stream;
        }
        logged.advance(text, at);
        return logged.echo.message(stream);
    }

    /** Continues with the rest of the command after a streamed literal. */
    public final void continueWith(Frame rest) {
        precedingOctets = offset();
        frame = rest;
        moveTo(0);
    }

    private void moveTo(int other) {
        line = other;
        text = frame.lines().get(other);
        at = 0;
        if (logged != null) {
            logged.echoed = 0;
        }
    }

    /** Passes the command to an echo: what has been read, and the rest as it is read. */
    public final void echoTo(Echo receiver) {
        logged = new EchoPosition(receiver);
    }

    /** Reads an argument that the echo gets with this sensitivity, whatever {@code read} says. */
    public final <T> T as(Sensitivity sensitivity, Supplier<T> read) {
        EchoPosition position = logged;
        if (position == null || position.argument != null) {
            return read.get();
        }
        position.advance(text, at);
        position.argument = sensitivity;
        try {
            return read.get();
        } finally {
            position.advance(text, at);
            position.argument = null;
        }
    }

    /** Ends the echo, as nothing more of the command is read. */
    public final void endEcho() {
        if (logged == null) {
            return;
        }
        boolean isComplete = isAtEnd();
        logged.advance(text, at);
        Echo ended = logged.echo;
        if (!isComplete) {
            ended.piece(text.subSequence(at, text.length()), Sensitivity.SECRET);
        } else if (frame.stream().isPresent()) {
            var _ = ended.message(frame.stream().get());
        }
        ended.end();
        logged = null;
    }

    /** Reads digit by digit, without creating a string: a set may contain thousands of numbers. */
    final long number(long max) {
        int start = offset();
        if (!Characters.isDigit(octet())) {
            throw error("number");
        }
        long number = 0;
        for (int c = octet(); Characters.isDigit(c); c = octet()) {
            int digit = c - '0';
            if (number > (max - digit) / 10) {
                throw new ImapSyntaxException(start, "number up to " + max);
            }
            number = number * 10 + digit;
            at++;
        }
        return number;
    }

    /** The number of ranges in the set that follows. */
    final int countRanges() {
        return Ranges.count(text, at);
    }

    /** An upper bound for the number of elements in the list that has just been opened. */
    final int countElements() {
        return 1 + text.countBefore(')', ' ', at);
    }

    /** The position in octets from the start of the command, not counting literals. */
    public final int offset() {
        return precedingOctets + at;
    }

    /** A syntax error at the present position. */
    public final ImapSyntaxException error(String expected) {
        return new ImapSyntaxException(offset(), expected);
    }

    /** The next octet, after skipping superfluous spaces; negative if there is none. */
    final int peek() {
        if (octet() == ' ') {
            int next = afterSpaces();
            if (next < text.length() ? text.charAt(next) == ')' : isLastLine()) {
                at = next;
            }
        }
        return octet();
    }

    /** Whether a space follows, or the end of the line. */
    final boolean isAtWordEnd() {
        return octet() < 0 || octet() == ' ';
    }

    private int octet() {
        return at < text.length() ? text.charAt(at) : -1;
    }

    private int afterSpaces() {
        int next = at;
        while (next < text.length() && text.charAt(next) == ' ') {
            next++;
        }
        return next;
    }

    private boolean isLastLine() {
        return line == frame.lines().size() - 1 && frame.stream().isEmpty();
    }
}
