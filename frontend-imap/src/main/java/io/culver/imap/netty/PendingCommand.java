package io.culver.imap.netty;

import io.culver.imap.protocol.Grammar;
import io.culver.imap.protocol.Status;
import io.culver.imap.session.Input;
import io.culver.imap.wire.Frame;
import io.culver.imap.wire.FrameOctets;
import io.culver.imap.wire.LiteralStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A command that has not arrived completely. A command that contains messages is divided at each of
 * them: what follows a message is a pending command of its own, for which the reader of the {@link
 * #message} waits. RFC 3502
 *
 * <p>Nothing is kept of a rejected command, but it is read to its end, to find the next one. RFC
 * 9051 §2.2.1
 */
final class PendingCommand {

    private final List<FrameOctets> lines = new ArrayList<>(1);
    private final List<Frame.Literal> literals = new ArrayList<>(0);
    private final Nesting nesting = new Nesting();

    /**
     * The message before this part, while its reader waits for this part; null in the first part.
     */
    private @Nullable IncomingLiteral message;

    private final boolean isAfterMessage;
    private final boolean followsLongCommand;
    private CommandStart start;
    private Optional<Status> rejection = Optional.empty();

    /** Whether the command has already been answered, so that {@link #complete} has no effect. */
    private boolean isAnswered;

    private int lineOctets;
    private long otherOctets;
    private long literalOctets;
    private int literalCount;

    /** The first command of a connection. */
    PendingCommand() {
        this(CommandStart.NONE, null, false);
    }

    private PendingCommand(
            CommandStart start, @Nullable IncomingLiteral message, boolean followsLongCommand) {
        this.start = start;
        this.message = message;
        this.isAfterMessage = message != null;
        this.followsLongCommand = followsLongCommand;
    }

    /** The command after this one. */
    PendingCommand next() {
        return new PendingCommand(CommandStart.NONE, null, start.mayBeLongBeforeLogin());
    }

    /** The rest of this command, after a message. */
    PendingCommand after(IncomingLiteral next) {
        return new PendingCommand(start, next, false);
    }

    void addLine(FrameOctets line, Grammar grammar) {
        if (lineOctets == 0 && !isAfterMessage) {
            start = CommandStart.of(line, grammar);
        }
        lineOctets += line.length();
        if (!isRejected()) {
            lines.add(line);
        }
    }

    void addLiteral(Frame.Literal literal) {
        if (!isRejected()) {
            literals.add(literal);
        }
    }

    void countLiteral(long size) {
        literalCount++;
        literalOctets += Math.min(size, Integer.MAX_VALUE);
    }

    /** Rejects the command with its first error, and drops what was held. */
    void reject(Status status) {
        if (isRejected()) {
            return;
        }
        rejection = Optional.of(status);
        lines.clear();
        lines.add(FrameOctets.of(""));
        literals.clear();
        if (message != null) {
            message.reject(status); // its reader answers for the whole command
            message = null;
            isAnswered = true;
        }
    }

    /** Ignores the rest of the command, as it has been answered. */
    void ignoreRest() {
        disconnect();
        isAnswered = true;
        reject(Status.bad("Command was answered before its end"));
    }

    /** The client will not send the rest. */
    void disconnect() {
        if (message != null) {
            message.disconnect();
            message = null;
        }
    }

    boolean isRejected() {
        return rejection.isPresent();
    }

    CommandStart start() {
        return start;
    }

    /**
     * Whether the current line may be long even if sent before login, as AUTHENTICATE and the
     * client's response after it may be.
     *
     * @param beginning the first octets of the current line
     */
    boolean mayBeLongBeforeLogin(FrameOctets beginning, Grammar grammar) {
        CommandStart command = lines.isEmpty() ? CommandStart.of(beginning, grammar) : start;
        return followsLongCommand || command.mayBeLongBeforeLogin();
    }

    Nesting nesting() {
        return nesting;
    }

    /**
     * Counts octets of a long line that are no part of a set, and returns those of the whole
     * command.
     */
    long countOtherOctets(long more) {
        otherOctets = (otherOctets == 0 ? lineOctets : otherOctets) + more;
        return otherOctets;
    }

    int lineOctets() {
        return lineOctets;
    }

    long literalOctets() {
        return literalOctets;
    }

    /** The octets of all lines and literals so far. */
    long octets() {
        return lineOctets + literalOctets;
    }

    int literalCount() {
        return literalCount;
    }

    /** Whether the next literal is a message. */
    boolean takesMessage() {
        return isAfterMessage || start.takesMessage(literals.size());
    }

    /** The message whose reader waits for the rest of this command. */
    @Nullable IncomingLiteral message() {
        return message;
    }

    /**
     * Passes on the command: to the reader of the message before it, or else as an input for the
     * session. Returns empty if the session has nothing to handle.
     *
     * @param next a message that follows
     */
    Optional<Input> complete(Optional<LiteralStream> next) {
        if (isAnswered) {
            return Optional.empty();
        }
        if (isRejected()) {
            return Optional.of(
                    new Input.Rejected(start.tag(), start.signature(), rejection.get(), false));
        }
        var frame = new Frame(lines, literals, next);
        if (message != null) {
            message.complete(frame);
            return Optional.empty();
        }
        return Optional.of(new Input.Line(frame, start.usesNumbers(), start.changesTransport()));
    }
}
