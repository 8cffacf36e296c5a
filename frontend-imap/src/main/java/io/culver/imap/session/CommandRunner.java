package io.culver.imap.session;

import io.culver.imap.dialogue.SessionDialogue;
import io.culver.imap.limits.ClientLimit;
import io.culver.imap.limits.LimitHits;
import io.culver.imap.protocol.Code;
import io.culver.imap.protocol.Dialect;
import io.culver.imap.protocol.Grammar;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Session;
import io.culver.imap.protocol.Signature;
import io.culver.imap.protocol.Signature.Trait;
import io.culver.imap.protocol.State;
import io.culver.imap.protocol.Status;
import io.culver.imap.wire.ArgumentReader;
import io.culver.imap.wire.Frame;
import io.culver.imap.wire.ImapSyntaxException;
import io.culver.imap.wire.LiteralStream;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes each command of a session from its first line to its tagged response. A command may wait in
 * between: for another line of the client, or for the end of a delay.
 */
final class CommandRunner {
    private static final Logger log = LoggerFactory.getLogger(CommandRunner.class);

    private final Session session;
    private final ClientChannel channel;
    private final Dispatcher dispatcher;
    private final ChangeFollower changes;
    private final SessionDialogue dialogue;
    private final Ending ending;
    private final BadCommands badCommands = new BadCommands();
    private final CommandTimer timer;
    private final LimitHits hits;

    private boolean hasReceivedCommand;

    /** The command that the client's next line belongs to. */
    private Optional<Continued> continued = Optional.empty();

    /** The command that resumes after a pause. */
    private Optional<Delayed> delayed = Optional.empty();

    private record Continued(RunningCommand command, Reply.Continuation continuation) {}

    private record Delayed(RunningCommand command, Reply.DelayedStep step) {}

    CommandRunner(
            SessionContext context,
            Session session,
            ClientChannel channel,
            Dispatcher dispatcher,
            ChangeFollower changes,
            SessionDialogue dialogue,
            Ending ending) {
        this.session = session;
        this.channel = channel;
        this.dispatcher = dispatcher;
        this.changes = changes;
        this.dialogue = dialogue;
        this.ending = ending;
        this.timer = context.timer();
        this.hits = context.hits();
    }

    Activity activity() {
        if (continued.isPresent()) {
            boolean isIdle = continued.get().continuation().announcesChanges();
            return isIdle ? Activity.IDLE : Activity.IN_COMMAND;
        }
        return delayed.isPresent() ? Activity.IN_COMMAND : Activity.BETWEEN_COMMANDS;
    }

    /** Runs a command, or continues the one that waits for this line. */
    void handle(Frame frame, Responder out) {
        if (continued.isPresent()) {
            dialogue.otherLine(frame);
            Continued waiting = continued.get();
            continued = Optional.empty();
            String line = session.grammar().dialect().continuation(frame);
            resume(waiting.command(), () -> waiting.continuation().resume(line, out), out);
        } else if (frame.isEmpty() && !session.grammar().dialect().isLineByLine()) {
            dialogue.otherLine(frame);
            count(Status.bad("Empty line"), out); // no response: some clients begin with one
            return;
        } else if (!hasReceivedCommand
                && OtherProtocols.matches(frame.lines().getFirst().toString(), session.grammar())) {
            dialogue.otherLine(frame);
            ending.disconnect(OtherProtocols.refusal(session.grammar()), out);
        } else {
            execute(frame, out);
        }
        hasReceivedCommand = true;
        Duration pause = session.countCommand();
        if (pause.isPositive()) {
            hits.count(ClientLimit.COMMAND_RATE);
            channel.pause(pause);
        }
    }

    /** Continues the command whose delay has ended, if there is one. */
    void resume(Responder out) {
        if (delayed.isPresent()) {
            Delayed waiting = delayed.get();
            delayed = Optional.empty();
            resume(waiting.command(), () -> waiting.step().run(out), out);
        }
    }

    /** Runs a further step of a command. It is timed, too, as it may bring the command's result. */
    private void resume(RunningCommand command, Supplier<Reply> step, Responder out) {
        Signature signature = command.signature();
        Reply reply =
                timer.time(
                        signature,
                        dispatcher.operation(),
                        () -> dispatcher.answered(signature.name(), step));
        finish(command, reply, out);
    }

    private void execute(Frame frame, Responder out) {
        var in = new ArgumentReader(frame, session.isUtf8(), session.names());
        Dialect dialect = session.grammar().dialect();
        Optional<String> tag = Optional.empty();
        try {
            tag = Optional.of(dialect.tag(in));
            out.begin(tag.get());
            Grammar.Entry<?> command = session.grammar().command(dialect.afterTag(in));
            Reply reply = run(command, frame, in, out);
            finish(RunningCommand.of(tag.get(), command.signature(), in), reply, out);
        } catch (ImapSyntaxException malformed) {
            reject(
                    new Input.Rejected(tag, Optional.empty(), Status.bad(malformed.text()), false),
                    out);
        } finally {
            frame.stream().ifPresent(LiteralStream::finish);
        }
    }

    private Reply run(Grammar.Entry<?> command, Frame frame, ArgumentReader in, Responder out) {
        String operation = dispatcher.begin();
        dialogue.command(command, frame, in);
        try {
            return timer.time(
                    command.signature(), operation, () -> dispatcher.dispatch(command, in, out));
        } finally {
            in.endEcho();
        }
    }

    private void finish(RunningCommand command, Reply reply, Responder out) {
        if (out.isInsideResponse()) {
            log.atInfo()
                    .addKeyValue(SessionLogKeys.COMMAND, command.signature().name())
                    .addKeyValue(SessionLogKeys.REFUSAL, reply)
                    .log("Command failed within a response; its client is disconnected");
            ending.end(); // the client would take anything sent now for the rest of a literal
            return;
        }
        switch (reply) {
            case Reply.Finished(var status, var next) -> {
                if (next != Reply.Next.CLOSE) { // after BYE only the tagged response may follow
                    changes.announceWith(command, activity(), out);
                }
                if (!ending.hasEnded()) {
                    finish(command.tag(), withExpungeIssued(command, status), next, out);
                }
            }
            case Reply.Continued(var prompt, var continuation) -> {
                out.sendContinuation(prompt);
                continued = Optional.of(new Continued(command, continuation));
                if (continuation.announcesChanges()) {
                    changes.announceWith(command, activity(), out);
                }
            }
            case Reply.Delayed(var delay, var step) -> {
                delayed = Optional.of(new Delayed(command, step));
                channel.pause(delay);
            }
            case Reply.Disconnect(var bye) -> ending.disconnect(bye, out);
        }
    }

    private Status withExpungeIssued(RunningCommand command, Status status) {
        boolean lacksMessages =
                command.signature().has(Trait.OMITS_EXPUNGED)
                        && session.state() instanceof State.Selected selected
                        && selected.view().holdsExpunges();
        return lacksMessages && status.kind() == Status.Kind.OK && status.code().isEmpty()
                ? Status.ok(Code.EXPUNGEISSUED, status.text())
                : status;
    }

    private void finish(String tag, Status status, Reply.Next next, Responder out) {
        if (next == Reply.Next.START_TLS) {
            channel.startTls(); // before the client reads OK and may begin TLS
        }
        out.send(tag, status);
        count(status, out);
        switch (next) {
            case COMMAND, START_TLS -> {}
            case COMPRESS -> {
                out.flush(); // the last response that is not compressed
                channel.compress();
            }
            case UNAUTHENTICATE -> {
                out.flush(); // the last response that may be compressed
                channel.returnToUnauthenticated();
            }
            case CLOSE -> ending.end();
        }
    }

    void reject(Input.Rejected rejected, Responder out) {
        dialogue.rejected(rejected.tag(), rejected.command());
        out.send(rejected.tag().orElse("*"), rejected.status());
        count(rejected.status(), out);
        if (rejected.isLast()) {
            ending.end();
        }
    }

    private void count(Status status, Responder out) {
        if (badCommands.isTooMany(status, session.isLoggedIn())) {
            hits.count(ClientLimit.BAD_COMMANDS);
            ending.disconnect(Status.bye("Too many invalid commands"), out);
        }
    }

    /** Cancels the command that waits, as the session has ended. */
    void cancel() {
        continued.ifPresent(waiting -> waiting.continuation().cancel());
        continued = Optional.empty();
        delayed.ifPresent(waiting -> waiting.step().cancel());
        delayed = Optional.empty();
    }
}
