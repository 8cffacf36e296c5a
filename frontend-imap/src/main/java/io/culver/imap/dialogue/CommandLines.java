package io.culver.imap.dialogue;

import static io.culver.proto.dialogue.DialogueLog.HIDDEN;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.culver.imap.protocol.Dialect;
import io.culver.imap.wire.Echo;
import io.culver.imap.wire.Frame;
import io.culver.imap.wire.LiteralStream;
import io.culver.imap.wire.Sensitivity;
import io.culver.model.DataSize;
import io.culver.proto.dialogue.DialogueLog;
import io.culver.proto.dialogue.LoggedText;
import io.culver.proto.dialogue.Side;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Logs one command as its parser reads it. */
final class CommandLines implements Echo {

    private final DialogueLog log;
    private final SessionDialogue dialogue;
    private final StringBuilder line = new StringBuilder();

    /** The latest message of the command. */
    private @Nullable Message message;

    CommandLines(DialogueLog log, SessionDialogue dialogue) {
        this.log = log;
        this.dialogue = dialogue;
    }

    @Override
    public void piece(String octets, Sensitivity sensitivity) {
        if (dialogue.shows(sensitivity)) {
            line.append(octets);
        } else {
            line.append(octets.startsWith(" ") ? " " : "").append(HIDDEN);
        }
    }

    @Override
    public void literal(Frame.Literal literal, Sensitivity sensitivity) {
        if (dialogue.beforeOrAfterLogin(sensitivity) == Sensitivity.SECRET) {
            line.append(HIDDEN);
            return;
        }
        byte[] octets = literal.octets().toString().getBytes(ISO_8859_1);
        endLine((literal.isBinary() ? "~{" : "{") + octets.length + "}");
        var text = new LoggedText(log, Side.CLIENT, dialogue.shows(sensitivity));
        text.add(octets, 0, octets.length);
        text.end();
    }

    @Override
    public LiteralStream message(LiteralStream stream) {
        if (message == null || !message.stream.equals(stream)) {
            String end = stream.isSynchronizing() ? "}" : "+}";
            endLine((stream.isBinary() ? "~{" : "{") + stream.size().octets() + end);
            message = new Message(stream);
        }
        return message;
    }

    @Override
    public void end() {
        endLine("");
    }

    private void endLine(String end) {
        if (message != null) {
            message.text.end();
        }
        if (!line.append(end).isEmpty()) {
            log.line(Side.CLIENT, line.toString());
            line.setLength(0);
        }
    }

    /** Logs a message while its command reads it. */
    private final class Message implements LiteralStream {

        private final LiteralStream stream;
        private final LoggedText text =
                new LoggedText(log, Side.CLIENT, dialogue.shows(Sensitivity.TEXT));
        private boolean isAccepted;

        Message(LiteralStream stream) {
            this.stream = stream;
        }

        @Override
        public DataSize size() {
            return stream.size();
        }

        @Override
        public boolean isBinary() {
            return stream.isBinary();
        }

        @Override
        public boolean isSynchronizing() {
            return stream.isSynchronizing();
        }

        @Override
        public void accept() {
            if (isSynchronizing() && !isAccepted) {
                log.line(Side.SERVER, "+ " + Dialect.LITERAL_PROMPT); // framing sends it
            }
            isAccepted = true;
            stream.accept();
        }

        @Override
        public Optional<byte[]> next() {
            Optional<byte[]> piece = stream.next();
            piece.ifPresentOrElse(it -> text.add(it, 0, it.length), text::end);
            return piece;
        }

        @Override
        public Frame rest() {
            return stream.rest();
        }

        @Override
        public void finish() {
            stream.finish();
        }
    }
}
