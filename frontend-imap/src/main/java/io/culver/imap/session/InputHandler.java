package io.culver.imap.session;

import io.culver.imap.dialogue.SessionDialogue;
import io.culver.imap.limits.ClientLimit;
import io.culver.imap.limits.LimitHits;
import io.culver.imap.protocol.CapabilityList;
import io.culver.imap.protocol.Code;
import io.culver.imap.protocol.Dialect;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Session;
import io.culver.imap.protocol.State;
import io.culver.imap.protocol.Status;
import io.culver.imap.wire.ResponseWriter;
import io.culver.model.AccountId;
import io.culver.runtime.schedule.Effort;
import java.util.Optional;

/**
 * Handles everything that happens to one connection, from the greeting to its end. Passes lines to
 * the {@link CommandRunner}, and changes to the {@link ChangeFollower}. Not thread-safe: the
 * connection's input queue calls it with one input at a time, so that commands run in the order
 * sent. RFC 9051 §5.5
 */
public final class InputHandler {

    private final Session session;
    private final ClientChannel channel;
    private final Dispatcher dispatcher;
    private final ChangeFollower changes;
    private final CommandRunner commands;
    private final LoginWatch login;
    private final SessionDialogue dialogue;
    private final Ending ending = new Ending(this::release);
    private final LimitHits hits;
    private Optional<Input.LoginEnded> dueEnd = Optional.empty();
    private boolean awaitsLiteral;

    /**
     * @param isEncrypted whether the connection began with TLS
     */
    public InputHandler(SessionContext context, boolean isEncrypted, ClientChannel channel) {
        this.session =
                new Session(
                        context.grammar(),
                        channel,
                        isEncrypted,
                        context.offersStartTls(),
                        context.allowsUnencryptedLogin());
        this.channel = channel;
        this.dispatcher = new Dispatcher(session, channel.name());
        this.changes = new ChangeFollower(session, channel, dispatcher, ending);
        this.dialogue = new SessionDialogue(context.dialogues(), session);
        this.commands =
                new CommandRunner(context, session, channel, dispatcher, changes, dialogue, ending);
        this.login = new LoginWatch(channel);
        this.hits = context.hits();
    }

    public boolean isLoggedIn() {
        return session.isLoggedIn();
    }

    public Optional<AccountId> user() {
        return session.state() instanceof State.LoggedIn it
                ? Optional.of(it.account().identity().account())
                : Optional.empty();
    }

    /** Whether {@link #on} will wait for nothing, if this many octets can be written at once. */
    public boolean isReady(Input input, long room) {
        return input instanceof Input.Line line
                && session.grammar().dialect().isReady(line.frame(), session, room);
    }

    public void on(Input input) {
        if (ending.hasEnded()) {
            return;
        }
        if (session.state() instanceof State.LoggedIn it) {
            Effort.chargeTo(it.account().identity().account());
        }
        dispatcher.nameInLogs();
        dialogue.update();
        var writer =
                new ResponseWriter(dialogue.responses(channel), session.isUtf8(), session.names());
        var out = new Responder(writer, session.grammar().dialect());
        try {
            boolean wasLoggedIn = session.isLoggedIn();
            if (input instanceof Input.Line || input instanceof Input.LiteralAnnounced) {
                session.connection().use();
            }
            handle(input, out);
            endLoginIfDue(input, out);
            if (!wasLoggedIn && session.isLoggedIn()) {
                dialogue.update();
            }
            out.flush();
            session.countSent(writer.written());
        } catch (DisconnectedException disconnected) {
            session.countSent(writer.written());
            ending.end();
        }
        if (ending.hasEnded()) {
            dialogue.note("Connection ends");
            channel.close();
        } else {
            login.update(session);
            changes.update();
            if ((input instanceof Input.Line || input instanceof Input.Resumed)
                    && !changes.isListening(commands.activity())) {
                session.connection().rest(() -> channel.enqueue(new Input.Displaced()));
            }
        }
    }

    private void handle(Input input, Responder out) {
        switch (input) {
            case Input.Connected() -> greet(out);
            case Input.Line line -> commands.handle(line.frame(), out);
            case Input.LiteralAnnounced() -> out.sendContinuation(Dialect.LITERAL_PROMPT);
            case Input.Rejected rejected -> commands.reject(rejected, out);
            case Input.Encrypted() -> {
                session.startTls();
                dialogue.note("TLS begins");
                if (session.grammar().dialect().greetsAfterTls()) {
                    greet(out);
                }
            }
            case Input.Changed() -> changes.changed(commands.activity(), out);
            case Input.AnnouncementDue() -> changes.due(commands.activity(), out);
            case Input.Resumed() -> commands.resume(out);
            case Input.CrowdedOut() -> crowdOut(out);
            case Input.Displaced() ->
                    ending.disconnect(
                            Status.bye(Code.LIMIT, "Too many connections; this one was silent"),
                            out);
            case Input.Heartbeat() -> sendHeartbeat(out);
            case Input.TimedOut() -> timeOut(out);
            case Input.LoginEnded ended -> dueEnd = Optional.of(ended);
            case Input.Draining() ->
                    ending.disconnect(Status.bye(Code.UNAVAILABLE, "Server shutting down"), out);
            case Input.Disconnected() -> ending.end();
        }
    }

    private void greet(Responder out) {
        out.send(Status.ok(CapabilityList.of(session), "Culver ready"));
    }

    private void sendHeartbeat(Responder out) {
        if (changes.isListening(commands.activity())) {
            out.send(Status.ok("Still here"));
        }
    }

    private void crowdOut(Responder out) {
        if (!session.isLoggedIn()) {
            hits.count(ClientLimit.CONNECTIONS_BEFORE_LOGIN);
            ending.disconnect(Status.bye(Code.LIMIT, "Too many unauthenticated connections"), out);
        }
    }

    private void timeOut(Responder out) {
        if (!session.isLoggedIn()) {
            hits.count(ClientLimit.LOGIN_TIME);
            ending.disconnect(Status.bye("Login timed out"), out);
        } else if (!changes.isListening(commands.activity())) {
            hits.count(ClientLimit.IDLE_TIME);
            if (!session.grammar().dialect().isLineByLine()) { // RFC 1939 §3
                out.send(Status.bye("Disconnected for inactivity"));
            }
            ending.end();
        }
    }

    private void endLoginIfDue(Input handled, Responder out) {
        if (handled instanceof Input.LiteralAnnounced) {
            awaitsLiteral = true;
        } else if (handled instanceof Input.Line || handled instanceof Input.Rejected) {
            awaitsLiteral = false;
        }
        boolean isInCommand = awaitsLiteral || commands.activity() == Activity.IN_COMMAND;
        if (dueEnd.isPresent()
                && !ending.hasEnded()
                && !(isInCommand && dueEnd.get().awaitsCommand())) {
            endLogin(dueEnd.get(), out);
            dueEnd = Optional.empty();
        }
    }

    private void endLogin(Input.LoginEnded ended, Responder out) {
        boolean isCurrent =
                session.state() instanceof State.LoggedIn user
                        && user.account().equals(ended.account());
        if (isCurrent) {
            ending.disconnect(Refusals.byeAfter(ended.reason()), out);
        }
    }

    private void release() {
        commands.cancel();
        session.end();
        login.update(session);
        changes.update();
    }
}
