package io.culver.imap.netty;

import io.culver.imap.limits.ClientLimit;
import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.limits.LimitHits;
import io.culver.imap.limits.UploadConfig;
import io.culver.imap.protocol.Code;
import io.culver.imap.protocol.Status;
import io.culver.imap.wire.ArgumentReader;
import java.util.Optional;

/**
 * How much of a command is held in memory before it runs. All limits on framing are checked here.
 *
 * @param line octets of all lines of a command
 * @param depth the nesting of parentheses; counted before login only
 * @param skippedLine octets of a rejected line; the connection ends over a longer one
 * @param literal octets of a literal that is held in memory
 * @param literalsSum octets of all such literals in one command
 * @param literals number of literals in one command
 * @param nonSynchronizing octets of a literal that is sent without waiting. RFC 7888
 * @param skippedLiteral octets of such a literal if it is rejected; the connection ends over a
 *     larger one
 * @param message octets of a message, which is not held in memory; 0 before login, when no command
 *     contains a message
 */
record FramingLimits(
        int line,
        int depth,
        int skippedLine,
        int literal,
        int literalsSum,
        int literals,
        long nonSynchronizing,
        long skippedLiteral,
        long message) {

    static final FramingLimits BEFORE_LOGIN =
            new FramingLimits(
                    FrontendLimits.LINE_BEFORE_LOGIN,
                    ArgumentReader.MAX_DEPTH,
                    FrontendLimits.LINE_BEFORE_LOGIN,
                    FrontendLimits.LITERAL_BEFORE_LOGIN,
                    FrontendLimits.LITERALS_SUM_BEFORE_LOGIN,
                    FrontendLimits.LITERALS_BEFORE_LOGIN,
                    FrontendLimits.LITERAL_MINUS,
                    FrontendLimits.LITERAL_BEFORE_LOGIN,
                    0);

    private static final FramingLimits LONG_COMMAND_BEFORE_LOGIN =
            new FramingLimits(
                    FrontendLimits.LONG_LINE_BEFORE_LOGIN,
                    ArgumentReader.MAX_DEPTH,
                    FrontendLimits.LINE_BEFORE_LOGIN,
                    FrontendLimits.LITERAL_BEFORE_LOGIN,
                    FrontendLimits.LONG_LINE_BEFORE_LOGIN,
                    2 * FrontendLimits.ID_FIELDS,
                    FrontendLimits.LITERAL_MINUS,
                    FrontendLimits.LITERAL_BEFORE_LOGIN,
                    0);

    static FramingLimits afterLogin(UploadConfig uploads) {
        boolean isPlus = uploads.isLiteralPlus();
        return new FramingLimits(
                FrontendLimits.LINE,
                Integer.MAX_VALUE,
                FrontendLimits.LINE_SKIPPED,
                FrontendLimits.LITERAL,
                FrontendLimits.LITERALS_SUM,
                FrontendLimits.LITERALS,
                isPlus ? Long.MAX_VALUE : FrontendLimits.LITERAL_MINUS,
                Math.max(
                        FrontendLimits.LITERAL_SKIPPED,
                        isPlus ? 2 * uploads.message().octets() : 0),
                uploads.message().octets());
    }

    /**
     * The limits for a command such as AUTHENTICATE, which may be long even if sent before login.
     */
    FramingLimits forLongCommand() {
        return isBeforeLogin() ? LONG_COMMAND_BEFORE_LOGIN : this;
    }

    /** The limits for a command that has the memory for long sets of messages. */
    FramingLimits withSets() {
        return new FramingLimits(
                FrontendLimits.LINE_WITH_SETS,
                depth,
                skippedLine,
                literal,
                literalsSum,
                literals,
                nonSynchronizing,
                skippedLiteral,
                message);
    }

    boolean isBeforeLogin() {
        return message == 0;
    }

    /** Whether a command is too long or too deep, with this many octets of its current line. */
    boolean isExceeded(PendingCommand command, int octets) {
        return command.lineOctets() + octets > line || isTooDeep(command);
    }

    private boolean isTooDeep(PendingCommand command) {
        return command.nesting().deepest() > depth && !command.isRejected();
    }

    /** The error of a command with this many octets of its current line, if it has one. */
    Optional<Status> checkLine(PendingCommand command, int octets, LimitHits hits) {
        if (command.lineOctets() + octets > line) {
            hits.count(ClientLimit.LINE);
            return Optional.of(
                    isBeforeLogin()
                            ? Status.bye(Code.LIMIT, "Line too long")
                            : Status.bad("Line too long"));
        }
        if (isTooDeep(command)) {
            hits.count(ClientLimit.DEPTH);
            return Optional.of(Status.bad("Too many open parentheses"));
        }
        return Optional.empty();
    }

    Optional<Status> checkSkippedLine(long octets) {
        return octets > skippedLine
                ? Optional.of(Status.bye(Code.LIMIT, "Line too long"))
                : Optional.empty();
    }

    /**
     * The error of a literal, if it has one.
     *
     * @param command the command, in which the literal is already counted
     */
    Optional<Status> checkLiteral(
            LiteralHeader header, boolean isMessage, PendingCommand command, LimitHits hits) {
        if (header.size() == LiteralHeader.HUGE) {
            return Optional.of(Status.bad("Literal too large"));
        }
        if (header.size() > (isMessage ? message : literal)) {
            hits.count(ClientLimit.LITERAL);
            return Optional.of(tooLarge(header.isSynchronizing()));
        }
        if (!header.isSynchronizing() && header.size() > nonSynchronizing) {
            return Optional.of(tooLarge(false));
        }
        if (command.literalCount() > literals
                || (!isMessage && command.literalOctets() > literalsSum)) {
            hits.count(ClientLimit.LITERALS);
            return Optional.of(
                    new Status(Status.Kind.NO, Optional.of(Code.LIMIT), "Too many literals"));
        }
        return Optional.empty();
    }

    /** RFC 7888 §4 and §5 */
    private static Status tooLarge(boolean isSynchronizing) {
        return new Status(
                isSynchronizing ? Status.Kind.NO : Status.Kind.BAD,
                Optional.of(Code.TOOBIG),
                "Literal too large");
    }

    Optional<Status> checkSkippedLiteral(long octets) {
        return octets > skippedLiteral
                ? Optional.of(Status.bye(Code.TOOBIG, "Literal too large"))
                : Optional.empty();
    }
}
