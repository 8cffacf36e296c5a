package io.culver.imap.session;

import io.culver.imap.protocol.Code;
import io.culver.imap.protocol.Command;
import io.culver.imap.protocol.CommandFailedException;
import io.culver.imap.protocol.Grammar;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Session;
import io.culver.imap.protocol.Signature.Trait;
import io.culver.imap.protocol.State;
import io.culver.imap.protocol.Status;
import io.culver.imap.wire.ArgumentReader;
import io.culver.imap.wire.ImapSyntaxException;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.proto.log.LogFacts;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs commands, and turns their exceptions into replies. The state is checked before the arguments
 * are parsed, so that unauthenticated clients reach few parsers. RFC 9051 §3
 */
final class Dispatcher {

    private static final Logger log = LoggerFactory.getLogger(Dispatcher.class);

    private final Session session;
    private final String connection;
    private long commands;

    Dispatcher(Session session, String connection) {
        this.session = session;
        this.connection = connection;
    }

    /**
     * Begins a command; returns the id that the logs of this front end and of the services contain.
     */
    String begin() {
        commands++;
        nameInLogs();
        return operation();
    }

    /** The id of the current command in logs. */
    String operation() {
        return connection + "-" + commands;
    }

    /** Adds the current command and its account to the log lines of this thread. */
    void nameInLogs() {
        Map<String, String> facts = new HashMap<>();
        facts.put(LogFacts.SESSION, connection);
        facts.put(LogFacts.OPERATION, operation());
        if (session.state() instanceof State.LoggedIn user) {
            facts.put(LogFacts.ACCOUNT, user.account().id().toString());
        }
        new LogFacts(facts).apply();
    }

    /** Parses the arguments of a command, and runs it. */
    <R> Reply dispatch(Grammar.Entry<R> entry, ArgumentReader in, Responder out) {
        return answered(entry.signature().name(), () -> run(entry, in, out));
    }

    private <R> Reply run(Grammar.Entry<R> entry, ArgumentReader in, Responder out) {
        return switch (entry.command()) {
            case Command.Any<R> c -> c.run(read(entry, in, out), session, out);
            case Command.NotAuthenticated<R> c ->
                    session.state() instanceof State.NotAuthenticated state
                            ? c.run(read(entry, in, out), state, out)
                            : wrongState();
            case Command.Authenticated<R> c ->
                    session.state() instanceof State.LoggedIn state
                            ? c.run(read(entry, in, out), state, out)
                            : wrongState();
            case Command.Selected<R> c ->
                    session.state() instanceof State.Selected state
                            ? c.run(read(entry, in, out), state, out)
                            : wrongState();
        };
    }

    private <R> R read(Grammar.Entry<R> entry, ArgumentReader in, Responder out) {
        R request = entry.command().parse(in);
        if (!entry.signature().containsMessages()) {
            in.end();
        }
        boolean usesNumbers = entry.signature().has(Trait.MESSAGE_SET) && !in.isUid();
        if (session.responseOptions().isUidOnly() && (usesNumbers || in.namesNumbers())) {
            throw new CommandFailedException(
                    Reply.bad(Code.UIDREQUIRED, "Message numbers are not allowed with UIDONLY")
                            .status());
        }
        announceNamed(in, out);
        return request;
    }

    /**
     * Announces new messages before a command that names one of them: the client may know its UID
     * from another of its connections, by APPENDUID. RFC 9051 §5.2
     */
    private void announceNamed(ArgumentReader in, Responder out) {
        if (session.state() instanceof State.Selected selected
                && selected.view().mayLack(in.highestUid())) {
            var _ = Announcer.announce(selected, false, true, out);
        }
    }

    private static Reply wrongState() {
        return Reply.bad("Command is not valid in this state");
    }

    /** Runs a step of a command; turns its exception into a reply. */
    Reply answered(String command, Supplier<Reply> step) {
        try {
            return step.get();
        } catch (RuntimeException failure) {
            return replyTo(failure, command);
        }
    }

    /**
     * Runs a step that announces changes. No command fails with it: the changes stay due.
     *
     * @param name for the log
     * @return the BYE, of the step or for its exception, if the session must end
     */
    Optional<Status> announce(String name, Supplier<Optional<Status>> step) {
        try {
            return step.get();
        } catch (RuntimeException failure) {
            return replyTo(failure, name) instanceof Reply.Disconnect(var bye)
                    ? Optional.of(bye)
                    : Optional.empty();
        }
    }

    /** The reply to any exception but {@link DisconnectedException}, which is thrown again. */
    private Reply replyTo(RuntimeException failure, String command) {
        return switch (failure) {
            case ImapSyntaxException malformed -> Reply.bad(malformed.text());
            case MailException refusal -> refused(refusal, command);
            case CommandFailedException refused ->
                    new Reply.Finished(refused.status(), Reply.Next.COMMAND);
            case DisconnectedException disconnected -> throw disconnected;
            default -> failed(failure, command);
        };
    }

    private Reply refused(MailException refusal, String command) {
        if (refusal.error() == MailError.INVALID) {
            // The client only learns that the server is at fault; the log has the reason.
            log.atWarn()
                    .addKeyValue(SessionLogKeys.COMMAND, command)
                    .addKeyValue(SessionLogKeys.REFUSAL, refusal.getMessage())
                    .log("Store rejected a request as invalid");
        }
        return session.isLoggedIn() ? Refusals.replyTo(refusal) : Refusals.replyToLogin(refusal);
    }

    private Reply failed(RuntimeException bug, String command) {
        log.atError()
                .addKeyValue(SessionLogKeys.COMMAND, command)
                .setCause(bug)
                .log("Command failed unexpectedly");
        Code code = session.isLoggedIn() ? Code.SERVERBUG : Code.UNAVAILABLE;
        return Reply.no(code, "Internal error; reference " + operation());
    }
}
