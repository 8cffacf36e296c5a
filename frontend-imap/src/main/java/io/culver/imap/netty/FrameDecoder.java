package io.culver.imap.netty;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.culver.imap.limits.ClientLimit;
import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.limits.LimitHits;
import io.culver.imap.limits.UploadConfig;
import io.culver.imap.protocol.Code;
import io.culver.imap.protocol.Dialect;
import io.culver.imap.protocol.Grammar;
import io.culver.imap.protocol.Status;
import io.culver.imap.session.Input;
import io.culver.imap.wire.Frame;
import io.culver.imap.wire.FrameOctets;
import io.culver.runtime.memory.TransferClient;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Divides what a client sends into commands: lines, and the literals between them. Literals are
 * held in memory, except messages, which are forwarded as they arrive. RFC 9051 §2.2.1, RFC 7888
 *
 * <p>{@link #state} determines how the next octets are read, {@link #command} is what has arrived
 * of the current command, {@link FramingLimits} bounds both. Confined to the event loop.
 */
final class FrameDecoder extends ByteToMessageDecoder {

    private static final int TLS_HANDSHAKE_RECORD = 0x16;

    /** Octets of a line that are read to find the command: a tag and a name are shorter. */
    private static final int BEGINNING = 128;

    private final Grammar grammar;
    private final BooleanSupplier isQueueFull;
    private final BooleanSupplier isSettled;
    private final Duration stallTimeout;
    private final LimitHits hits;
    private final FramingLimits limitsAfterLogin;
    private final LongCommands longCommands;

    /** The state of every line, so that a line costs no allocation. */
    private final FramingState.Line line = new FramingState.Line();

    private FramingLimits limits = FramingLimits.BEFORE_LOGIN;
    private FramingState state = FramingState.FirstOctet.INSTANCE;
    private PendingCommand command = new PendingCommand();
    private Obstacle obstacle = Obstacle.NONE;
    private boolean isInputShutdown;

    /** Why the next line is not read yet. */
    private enum Obstacle {
        NONE,

        /** The queue of commands is full. */
        FULL_QUEUE,

        /** Whether the line is too long depends on the outcome of a login before it. */
        PENDING_LOGIN,

        /** The line is long, and so is a command before it that has not ended. */
        LONG_COMMAND,

        /** Whether the octets are compressed or encrypted depends on the command before them. */
        TRANSPORT_CHANGE
    }

    /**
     * @param isQueueFull whether the queue of commands is full
     * @param isSettled whether everything that was sent before has been answered
     * @param stallTimeout how long a client may pause while it sends a message
     */
    FrameDecoder(
            Grammar grammar,
            BooleanSupplier isQueueFull,
            BooleanSupplier isSettled,
            UploadConfig uploads,
            Duration stallTimeout,
            LimitHits hits,
            TransferClient client) {
        this.longCommands = new LongCommands(client);
        this.limitsAfterLogin = FramingLimits.afterLogin(uploads);
        this.grammar = grammar;
        this.isQueueFull = isQueueFull;
        this.isSettled = isSettled;
        this.stallTimeout = stallTimeout;
        this.hits = hits;
    }

    /** Applies the limits for users that have logged in. */
    void trust() {
        limits = limitsAfterLogin;
    }

    /** Applies the limits before login again. */
    void revokeTrust() {
        limits = FramingLimits.BEFORE_LOGIN;
    }

    /** Continues after a command that may have changed the transport. */
    void transportSettled() {
        obstacle = Obstacle.NONE;
    }

    /** Removes and returns the octets that have arrived, but were not decoded. */
    ByteBuf takeUndecoded() {
        return internalBuffer().readBytes(actualReadableBytes());
    }

    /** Drops what has arrived: it was not protected by TLS. RFC 9051 §6.2.1 */
    void discard() {
        internalBuffer().skipBytes(actualReadableBytes());
        nextCommand();
    }

    /** Ignores everything from here on. */
    void close() {
        command.disconnect();
        state = FramingState.Closed.INSTANCE;
    }

    boolean isClosed() {
        return state == FramingState.Closed.INSTANCE;
    }

    boolean isHeldByFullQueue() {
        return obstacle == Obstacle.FULL_QUEUE;
    }

    /** Whether the socket should be read. */
    boolean wantsMore() {
        boolean isBlocked = obstacle != Obstacle.NONE && obstacle != Obstacle.FULL_QUEUE;
        boolean isOffered = state instanceof FramingState.Message message && !message.isExpected;
        IncomingLiteral reader = command.message();
        return !isBlocked && !isOffered && (reader == null || !reader.isFull());
    }

    /** Whether octets that arrive can be decoded at once. */
    boolean hasRoom() {
        return wantsMore() && !isQueueFull.getAsBoolean();
    }

    /** Continues with what has arrived after {@link Resume#READING}. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
        isInputShutdown |= event == ChannelInputShutdownEvent.INSTANCE;
        if (isInputShutdown || event == Resume.READING) {
            channelRead(context, Unpooled.EMPTY_BUFFER);
        }
        // The reader of a message may have made room since it was decoded; then it resumes reading.
        boolean hasMessageLeft = state instanceof FramingState.Message && actualReadableBytes() > 0;
        boolean isWaiting = hasMessageLeft || isHeldByFullQueue() || !wantsMore();
        if (isInputShutdown && !isClosed() && !isWaiting) {
            close(); // what remains is an incomplete command
            context.fireChannelRead(new Input.Disconnected());
        }
        context.fireUserEventTriggered(event); // the superclass would drop what was not decoded
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) throws Exception {
        close();
        super.channelInactive(context);
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        switch (state) {
            case FramingState.FirstOctet _ -> decodeFirstOctet(context, in, out);
            case FramingState.Line _ -> decodeLine(context, in, out);
            case FramingState.RejectedLine rejected -> skipLine(rejected, context, in, out);
            case FramingState.Literal literal -> decodeLiteral(literal, in);
            case FramingState.RejectedLiteral rejected -> skipLiteral(rejected, in);
            case FramingState.Message message -> decodeMessage(message, in);
            case FramingState.Closed _ -> in.skipBytes(in.readableBytes());
        }
    }

    private void decodeFirstOctet(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (in.getUnsignedByte(in.readerIndex()) == TLS_HANDSHAKE_RECORD) {
            in.skipBytes(in.readableBytes());
            sendBye(Status.bye("This port does not start with TLS"), out);
        } else {
            state = line;
            decodeLine(context, in, out);
        }
    }

    private void decodeLine(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (obstacle == Obstacle.TRANSPORT_CHANGE) {
            return;
        }
        if (command.message() == null && isQueueFull.getAsBoolean()) {
            obstacle = Obstacle.FULL_QUEUE;
            return;
        }
        int from = in.readerIndex() + line.scanned;
        int end = in.indexOf(from, in.writerIndex(), (byte) '\n');
        int length = (end < 0 ? in.writerIndex() : end) - in.readerIndex();
        // After login, commands check their depth themselves.
        if (limits.isBeforeLogin() && !grammar.dialect().isLineByLine()) {
            command.nesting().read(in, from, in.readerIndex() + length);
        }
        line.scanned = length;
        if (dependsOnLogin(in, length) && !isSettled.getAsBoolean()) {
            obstacle = Obstacle.PENDING_LOGIN;
            return;
        }
        boolean needsRoom = longCommands.isAdmitted() || beginsLongCommand(length);
        if (needsRoom && longCommands.mustWait()) {
            obstacle = Obstacle.LONG_COMMAND;
            return;
        }
        obstacle = Obstacle.NONE;
        Optional<Status> error =
                needsRoom && !longCommands.admit(command, length)
                        ? Optional.of(
                                new Status(
                                        Status.Kind.NO,
                                        Optional.of(Code.UNAVAILABLE),
                                        "No memory for so long a command now"))
                        : limitsFor(in, length).checkLine(command, length, hits);
        if (error.isPresent()) {
            rejectLine(error.get(), context, in, length, out);
        } else if (end >= 0) {
            command.nesting().endLine();
            boolean hasCr = length > 0 && in.getByte(end - 1) == '\r'; // people type LF alone
            FrameOctets octets = readLine(in, hasCr ? length - 1 : length, context);
            in.skipBytes(hasCr ? 2 : 1);
            takeLine(context, octets, out);
        }
    }

    private boolean beginsLongCommand(int length) {
        return !limits.isBeforeLogin()
                && command.octets() + length > limits.line()
                && !command.isRejected()
                && command.message() == null;
    }

    private FrameOctets readLine(ByteBuf in, int count, ChannelHandlerContext context) {
        if (!longCommands.isAdmitted()) {
            return LineBuffer.read(in, count);
        }
        FrameOctets octets = longCommands.read(in, count, context.channel());
        if (LongCommands.hasTooMuchElse(command, octets)) {
            hits.count(ClientLimit.LINE);
            command.reject(Status.bad("Line too long"));
        }
        return octets;
    }

    /** Whether the line may be valid only if a login before it succeeds. */
    private boolean dependsOnLogin(ByteBuf in, int length) {
        if (!limits.isBeforeLogin()) {
            return false;
        }
        int end = in.readerIndex() + length;
        boolean endsInLiteral =
                length >= 2 && (in.getByte(end - 2) == '}' || in.getByte(end - 1) == '}');
        return endsInLiteral || limits.isExceeded(command, length);
    }

    private FramingLimits limitsFor(ByteBuf in, int length) {
        if (longCommands.isAdmitted() && grammar.dialect().equals(Dialect.IMAP)) {
            return limits.withSets();
        }
        return limits.isExceeded(command, length)
                        && command.mayBeLongBeforeLogin(beginning(in, length), grammar)
                ? limits.forLongCommand()
                : limits;
    }

    private static FrameOctets beginning(ByteBuf in, int length) {
        return FrameOctets.of(
                in.toString(in.readerIndex(), Math.min(length, BEGINNING), ISO_8859_1));
    }

    /** Rejects a line of which {@code length} octets have arrived. */
    private void rejectLine(
            Status error, ChannelHandlerContext context, ByteBuf in, int length, List<Object> out) {
        if (error.kind() == Status.Kind.BYE) {
            in.skipBytes(in.readableBytes());
            sendBye(error, out);
            return;
        }
        command.addLine(beginning(in, length), grammar);
        command.reject(error);
        command.complete(Optional.empty()).ifPresent(out::add);
        command.ignoreRest();
        longCommands.drop();
        var rejected = new FramingState.RejectedLine();
        state = rejected;
        skipLine(rejected, context, in, out);
    }

    private void skipLine(
            FramingState.RejectedLine rejected,
            ChannelHandlerContext context,
            ByteBuf in,
            List<Object> out) {
        Optional<String> end = rejected.skip(in);
        Optional<Status> error = limits.checkSkippedLine(rejected.octets());
        if (error.isPresent()) {
            sendBye(error.get(), out);
        } else if (end.isPresent()) {
            String tail = end.get();
            boolean hasCr = tail.endsWith("\r");
            String text = hasCr ? tail.substring(0, tail.length() - 1) : tail;
            takeLine(context, FrameOctets.of(text), out);
        }
    }

    private void takeLine(ChannelHandlerContext context, FrameOctets octets, List<Object> out) {
        Optional<LiteralHeader> header =
                grammar.dialect().isLineByLine() ? Optional.empty() : LiteralHeader.atEndOf(octets);
        FrameOctets text = header.map(each -> octets.first(each.start())).orElse(octets);
        command.addLine(text, grammar);
        if (text.contains('\0') || text.contains('\r')) {
            command.reject(Status.bad("NUL or CR in a command"));
        }
        if (header.isEmpty()) {
            endCommand(out);
        } else {
            announceLiteral(context, header.get(), out);
        }
    }

    private void endCommand(List<Object> out) {
        Optional<Input> input = command.complete(Optional.empty());
        if (input.isPresent()) {
            if (input.get() instanceof Input.Line) {
                longCommands.handOver();
            }
            out.add(input.get());
            if (input.get() instanceof Input.Line complete && complete.changesTransport()) {
                obstacle = Obstacle.TRANSPORT_CHANGE;
            }
        }
        nextCommand();
    }

    private void nextCommand() {
        longCommands.drop();
        command = command.next();
        nextLine();
    }

    private void nextLine() {
        line.scanned = 0;
        state = line;
    }

    private void announceLiteral(
            ChannelHandlerContext context, LiteralHeader header, List<Object> out) {
        boolean isMessage = !limits.isBeforeLogin() && command.takesMessage();
        command.countLiteral(header.size());
        boolean isLong = command.start().mayBeLongBeforeLogin();
        (isLong ? limits.forLongCommand() : limits)
                .checkLiteral(header, isMessage, command, hits)
                .ifPresent(command::reject);
        if (command.isRejected()) {
            rejectLiteral(header, out);
        } else if (isMessage) {
            announceMessage(context, header, out);
        } else {
            holdLiteral(header, out);
        }
    }

    private void rejectLiteral(LiteralHeader header, List<Object> out) {
        if (header.isSynchronizing()) {
            endCommand(out); // the client is not asked for the literal, and never sends it
            return;
        }
        Optional<Status> error = limits.checkSkippedLiteral(header.size());
        if (error.isPresent()) {
            sendBye(error.get(), out);
        } else {
            skipLiteral(header.size());
        }
    }

    private void skipLiteral(long octets) {
        nextLine();
        if (octets > 0) {
            state = new FramingState.RejectedLiteral(octets);
        }
    }

    private void skipLiteral(FramingState.RejectedLiteral rejected, ByteBuf in) {
        int skipped = (int) Math.min(rejected.remaining, in.readableBytes());
        in.skipBytes(skipped);
        rejected.remaining -= skipped;
        if (rejected.remaining == 0) {
            nextLine();
        }
    }

    private void holdLiteral(LiteralHeader header, List<Object> out) {
        nextLine();
        if (header.size() == 0) {
            command.addLiteral(new Frame.Literal(FrameOctets.of(""), header.isBinary()));
        } else {
            state = new FramingState.Literal((int) header.size(), header.isBinary());
        }
        if (header.isSynchronizing()) {
            out.add(new Input.LiteralAnnounced());
        }
    }

    private void decodeLiteral(FramingState.Literal literal, ByteBuf in) {
        if (in.readableBytes() >= literal.size()) {
            FrameOctets octets = LineBuffer.read(in, literal.size());
            command.addLiteral(new Frame.Literal(octets, literal.isBinary()));
            nextLine();
        }
    }

    private void announceMessage(
            ChannelHandlerContext context, LiteralHeader header, List<Object> out) {
        IncomingLiteral previous = command.message();
        MessageControl control =
                previous == null ? new MessageControl(this, context) : previous.control();
        var literal = new IncomingLiteral(header, control, stallTimeout, hits);
        command.complete(Optional.of(literal)).ifPresent(out::add);
        longCommands.handOver();
        command = command.after(literal);
        var message = new FramingState.Message(literal);
        state = message;
        if (!header.isSynchronizing()) {
            expect(message);
        }
    }

    /** Must be called when the client has been asked for the message that it announced. */
    void expectMessage() {
        if (state instanceof FramingState.Message message) {
            expect(message);
        }
    }

    private void expect(FramingState.Message message) {
        message.isExpected = true;
        endMessageIfComplete(message);
    }

    private void decodeMessage(FramingState.Message message, ByteBuf in) {
        if (!message.isExpected || message.literal.isFull()) {
            return;
        }
        long readable = Math.min(message.remaining, in.readableBytes());
        int count = (int) Math.min(readable, FrontendLimits.STREAM_PIECE);
        message.literal.add(ByteBufUtil.getBytes(in.readSlice(count)));
        message.remaining -= count;
        endMessageIfComplete(message);
    }

    private void endMessageIfComplete(FramingState.Message message) {
        if (message.remaining == 0) {
            message.literal.end();
            nextLine();
        }
    }

    /**
     * Skips the rest of the command that {@code control} belongs to, unless that command has ended.
     */
    void skipRest(MessageControl control) {
        IncomingLiteral reader = command.message();
        if (reader == null || reader.control() != control) {
            return;
        }
        if (state instanceof FramingState.Message message) {
            if (!message.isExpected) {
                command.disconnect();
                nextCommand(); // the client is not asked for the message, and never sends it
                return;
            }
            skipLiteral(message.remaining);
        }
        command.ignoreRest();
    }

    private void sendBye(Status bye, List<Object> out) {
        command.reject(Status.bad(bye.text()));
        out.add(new Input.Rejected(Optional.empty(), Optional.empty(), bye, true));
        state = FramingState.Closed.INSTANCE;
    }
}
