package io.culver.lmtp.session;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.culver.lmtp.limits.LmtpLimits;
import io.culver.lmtp.protocol.Command;
import io.culver.lmtp.protocol.CommandParser;
import io.culver.lmtp.protocol.MailAddress;
import io.culver.lmtp.protocol.RefusedException;
import io.culver.lmtp.protocol.Reply;
import io.culver.lmtp.store.Arrival;
import io.culver.lmtp.store.EditedContent;
import io.culver.lmtp.store.Recipient;
import io.culver.model.Network;
import io.culver.proto.log.LogFacts;
import io.culver.runtime.Parallel;
import io.culver.runtime.memory.TransferMemory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection, from the greeting to its end. Runs on a thread of its own, which waits for the
 * client. RFC 2033
 */
public final class LmtpSession {
    private static final Logger log = LoggerFactory.getLogger(LmtpSession.class);
    private static final Reply DONE = Reply.ok("2.0.0", "OK");

    private final SessionContext context;
    private final ClientConnection connection;
    private final SessionInput input;
    private final SessionDialogue dialogue;

    /** For logs, and for the trace fields of messages. */
    private final String name;

    private int transactions;
    private String client = "";
    private boolean isEncrypted;

    /** What a proxy has reported about its client. */
    private Command.Xclient proxied = Command.Xclient.NONE;

    private int unknownCommands;
    private boolean hasQuit;

    /** Null between transactions. */
    private @Nullable Envelope envelope;

    /** Null unless the client has sent a part of a message by BDAT. */
    private @Nullable IncomingMessage chunks;

    /**
     * @param isEncrypted whether the client uses TLS, which a proxy has ended
     */
    public LmtpSession(SessionContext context, ClientConnection connection, boolean isEncrypted) {
        this.isEncrypted = isEncrypted;
        this.context = context;
        this.connection = connection;
        this.input = new SessionInput(connection);
        this.dialogue = new SessionDialogue(context.dialogues(), connection.client());
        this.name = context.ids().get().toString().substring(0, 8);
    }

    /** Serves the client until the session ends, and closes the connection. */
    public void run() {
        new LogFacts(Map.of(LogFacts.SESSION, name)).apply();
        try {
            updateDialogue();
            reply(greeting());
            while (!hasQuit) {
                runCommand();
            }
        } catch (SessionEndedException end) {
            end.farewell().ifPresent(this::reply);
        } catch (RuntimeException fault) {
            log.atWarn()
                    .setCause(fault)
                    .log("Session ended by a fault; the MTA sends its mail again");
            reply(new Reply(Reply.CLOSING, "4.3.0", "Internal error; try again later"));
        } finally {
            endTransaction();
            dialogue.note("Connection ends");
            connection.close();
        }
    }

    private void runCommand() {
        try {
            run(CommandParser.parse(readCommand()));
        } catch (RefusedException refused) {
            if (refused.reply().code() == Reply.CLOSING) {
                throw SessionEndedException.with(refused.reply());
            }
            refuse(refused.reply());
            if (refused.reply().equals(CommandParser.UNKNOWN)
                    && ++unknownCommands == LmtpLimits.UNKNOWN_COMMANDS) {
                throw SessionEndedException.with(new Reply(Reply.CLOSING, "4.7.0", "This is LMTP"));
            }
        }
    }

    private String readCommand() {
        try {
            String line = input.readLine();
            updateDialogue();
            dialogue.command(line);
            return line;
        } catch (RefusedException unreadable) {
            updateDialogue();
            dialogue.unreadableCommand();
            throw unreadable;
        }
    }

    private void updateDialogue() {
        dialogue.update(proxied.address(), envelope);
    }

    private Reply greeting() {
        return new Reply(220, "", context.server() + " LMTP");
    }

    private void refuse(Reply reply) {
        context.deliveries().countRefused(reply);
        reply(reply);
    }

    private void reply(Reply reply) {
        write(reply.toBytes());
    }

    private void write(byte[] reply) {
        dialogue.reply(reply);
        connection.write(reply);
    }

    private void run(Command command) {
        switch (command) {
            case Command.Lhlo it -> greet(it.client());
            case Command.StartTls _ -> startTls();
            case Command.Xclient it -> identify(it);
            case Command.Mail it -> begin(it);
            case Command.Rcpt it -> add(it.recipient());
            case Command.Message _ -> readData();
            case Command.Bdat it -> readChunk(it);
            case Command.Rset _ -> {
                endTransaction();
                reply(DONE);
            }
            case Command.Noop _ -> reply(DONE);
            case Command.Vrfy _ ->
                    reply(new Reply(252, "2.5.0", "Send RCPT to find out about a user"));
            case Command.Quit _ -> {
                hasQuit = true;
                reply(new Reply(221, "2.0.0", "Bye"));
            }
        }
    }

    private void greet(String name) {
        endTransaction();
        client = name;
        List<String> lines =
                new ArrayList<>(
                        List.of(
                                context.server(),
                                "PIPELINING",
                                "ENHANCEDSTATUSCODES",
                                "8BITMIME",
                                "SMTPUTF8",
                                "CHUNKING",
                                "BINARYMIME"));
        if (canStartTls()) {
            lines.add("STARTTLS");
        }
        if (isProxy()) {
            lines.add("XCLIENT ADDR HELO");
        }
        lines.add("SIZE " + context.maxMessage().octets());
        for (int i = 0; i < lines.size(); i++) {
            String separator = i < lines.size() - 1 ? "-" : " ";
            write(("250" + separator + lines.get(i) + "\r\n").getBytes(US_ASCII));
        }
    }

    private boolean canStartTls() {
        return connection.canStartTls() && !isEncrypted;
    }

    /**
     * Forgets what the client has sent, as anybody may have changed it on its way, and drops what
     * follows the command. RFC 3207 §4.2
     */
    private void startTls() {
        if (!canStartTls()) {
            throw new RefusedException(503, "5.5.1", "TLS is active already, or unavailable");
        }
        endTransaction();
        client = "";
        proxied = Command.Xclient.NONE;
        reply(new Reply(220, "2.0.0", "Begin TLS"));
        connection.startTls();
        input.discard();
        isEncrypted = true;
        dialogue.note("TLS begins");
    }

    /** Whether this client may report others. What it reports does not change that. */
    private boolean isProxy() {
        return context.proxies().stream().anyMatch(it -> it.contains(connection.client()));
    }

    /** The session begins anew, but keeps what was reported. */
    private void identify(Command.Xclient reported) {
        if (!isProxy()) {
            throw new RefusedException(550, "5.7.1", "Not allowed from this address");
        }
        if (envelope != null) {
            throw new RefusedException(503, "5.5.1", "A transaction has begun; end it with RSET");
        }
        proxied = reported.or(proxied);
        client = "";
        reply(greeting());
    }

    private void begin(Command.Mail mail) {
        if (client.isEmpty()) {
            throw new RefusedException(503, "5.5.1", "Send LHLO first");
        }
        if (envelope != null) {
            throw new RefusedException(503, "5.5.1", "A transaction has begun; end it with RSET");
        }
        if (mail.size() > context.maxMessage().octets()) {
            throw new RefusedException(
                    552, "5.3.4", "The message is larger than " + context.maxMessage().octets());
        }
        envelope =
                new Envelope(
                        mail.sender(),
                        mail.isBinary(),
                        mail.isUtf8(),
                        new RecipientLookups(context.store()));
        transactions++;
        new LogFacts(Map.of(LogFacts.SESSION, name, LogFacts.OPERATION, transaction())).apply();
        reply(Reply.ok("2.1.0", "OK"));
    }

    private String transaction() {
        return name + "-" + transactions;
    }

    private Envelope envelope() {
        Envelope current = envelope;
        if (current == null) {
            throw new RefusedException(503, "5.5.1", "Send MAIL first");
        }
        return current;
    }

    private void add(MailAddress address) {
        Envelope current = envelope();
        if (chunks != null) {
            throw new RefusedException(503, "5.5.1", "The message has begun");
        }
        if (current.recipients().size() == LmtpLimits.RECIPIENTS) {
            throw new RefusedException(452, "4.5.3", "Too many recipients; send the others later");
        }
        // Replies are in ASCII unless the client has declared SMTPUTF8. RFC 6531 §3.7.4
        String unknown =
                "No such user" + (current.isUtf8() || address.isAscii() ? ": " + address : "");
        Recipient recipient =
                current.lookups()
                        .find(address, () -> input.arrivedLines(LmtpLimits.LOOKUPS - 1))
                        .orElseThrow(() -> new RefusedException(550, "5.1.1", unknown));
        current.recipients().add(new Envelope.Accepted(address, recipient));
        updateDialogue();
        reply(Reply.ok("2.1.5", "OK"));
    }

    private void readData() {
        requireRecipients();
        if (envelope().isBinary()) {
            throw new RefusedException(503, "5.5.1", "Send BDAT for BINARYMIME"); // RFC 3030 §3
        }
        if (chunks != null) {
            throw new RefusedException(503, "5.5.1", "The message has begun with BDAT");
        }
        reply(new Reply(354, "", "End with a dot on a line of its own"));
        try (IncomingMessage message = newMessage()) {
            dialogue.message(input::readData, message::write);
            deliver(message);
        }
    }

    /** RFC 2033 §4.2 */
    private void requireRecipients() {
        if (envelope().recipients().isEmpty()) {
            throw new RefusedException(503, "5.5.1", "No recipient was accepted");
        }
    }

    private IncomingMessage newMessage() {
        return new IncomingMessage(
                context.directory(),
                context.failures(),
                TransferMemory.OF_THIS_PROCESS,
                Network.ofClient(connection.client()),
                context.maxMessage());
    }

    /** The octets follow the command even if it is refused. RFC 3030 §2 */
    private void readChunk(Command.Bdat bdat) {
        try {
            requireRecipients();
        } catch (RefusedException refused) {
            dialogue.message(sink -> input.readChunk(bdat.size(), sink), (_, _) -> {});
            throw refused;
        }
        IncomingMessage message = chunks == null ? newMessage() : chunks;
        chunks = message;
        dialogue.message(sink -> input.readChunk(bdat.size(), sink), message::write);
        if (bdat.isLast()) {
            deliver(message);
        } else {
            reply(Reply.ok("2.0.0", bdat.size() + " octets"));
        }
    }

    /** Sends one reply for each accepted recipient, in their order. RFC 2033 §4.2 */
    private void deliver(IncomingMessage message) {
        Envelope ended = envelope();
        Map<String, Future<Reply>> replies = new HashMap<>();
        try {
            var ids = new DeliveryIds(message.end(), message.beginning(), context.ids());
            var trace =
                    new Trace(
                            ended.sender(),
                            proxied.client().orElse(client),
                            proxied.address().orElse(connection.client()),
                            context.server(),
                            ended.isUtf8(),
                            isEncrypted,
                            transaction(),
                            context.clock().instant().atZone(context.clock().getZone()));
            long latest = System.nanoTime() + LmtpLimits.TRANSACTION.toNanos();
            Function<Envelope.Accepted, Arrival> arrival =
                    each ->
                            new Arrival(
                                    ended.sender().text(),
                                    each.address().wellFormed(),
                                    each.recipient(),
                                    trace.literal(),
                                    ids.of(each.recipient()),
                                    ids.isQueued(),
                                    ended.isUtf8(),
                                    new EditedContent(trace.fields(each.address()), 0, message));
            List<Envelope.Accepted> all = ended.recipients();
            if (all.size() == 1) { // most messages: another thread would cost time
                reply(context.deliveries().deliver(arrival.apply(all.getFirst()), latest));
            } else {
                List<Future<Reply>> inOrder = new ArrayList<>();
                for (Envelope.Accepted each : all) {
                    inOrder.add(
                            replies.computeIfAbsent(
                                    each.key(),
                                    _ -> context.deliveries().begin(arrival.apply(each), latest)));
                }
                inOrder.forEach(this::send);
            }
        } catch (RefusedException refused) {
            ended.recipients().forEach(_ -> refuse(refused.reply()));
        } finally {
            // Deliveries read the message even if the client has gone.
            replies.values().forEach(Parallel::await);
        }
        endTransaction();
    }

    private void send(Future<Reply> delivery) {
        if (!delivery.isDone()) {
            connection.flush(); // the client sees progress
        }
        reply(Parallel.await(delivery));
    }

    private void endTransaction() {
        if (envelope != null) {
            dialogue.endTransaction();
        }
        envelope = null;
        IncomingMessage unfinished = chunks;
        chunks = null;
        if (unfinished != null) {
            unfinished.close();
        }
    }
}
