package io.culver.imap.protocol;

import io.culver.imap.wire.ResponseWriter;
import io.culver.model.MailException;
import java.util.Optional;

/** Sends responses to the client, in order. */
public final class Responder {

    private final ResponseWriter out;
    private final Dialect dialect;
    private boolean isInside;
    private String tag = "";
    private Optional<ResponseCode> addedCode = Optional.empty();

    public Responder(ResponseWriter out, Dialect dialect) {
        this.out = out;
        this.dialect = dialect;
    }

    /** Whether strings may be UTF-8. */
    public boolean isUtf8() {
        return out.isUtf8();
    }

    /** Begins the responses to the command with this tag. */
    public void begin(String tag) {
        this.tag = tag;
    }

    /** The tag of the current command; empty if there is none. */
    public String tag() {
        return tag;
    }

    /**
     * Sends an untagged response. If a MailException interrupts the response before any of it has
     * left the buffer, the response is discarded. RFC 9051 §2.2.2
     */
    public void send(Untagged response) {
        long begin = out.written();
        isInside = true;
        try {
            dialect.write(response, out);
        } catch (MailException refusal) {
            isInside = !out.truncate(begin);
            throw refusal;
        }
        isInside = false;
    }

    /**
     * Adds a response code to the command's tagged OK. If the OK already has a code, the added one
     * is sent in an untagged NO.
     */
    public void addCode(ResponseCode code) {
        addedCode = Optional.of(code);
    }

    /** Sends a tagged response. */
    public void send(String tag, Status status) {
        boolean hasAddedCode = addedCode.isPresent() && status.kind() == Status.Kind.OK;
        if (hasAddedCode && status.code().isPresent()) {
            send(new Status(Status.Kind.NO, addedCode, "Partial results"));
        }
        dialect.write(
                tag,
                hasAddedCode && status.code().isEmpty()
                        ? new Status(Status.Kind.OK, addedCode, status.text())
                        : status,
                out);
        addedCode = Optional.empty();
    }

    /** Sends a continuation request. RFC 9051 §7.6 */
    public void sendContinuation(String text) {
        dialect.writeContinuation(text, out);
    }

    /** Sends buffered responses. */
    public void flush() {
        out.flush();
    }

    /**
     * Sets the action to run when the client may have disconnected. If the client is indeed gone,
     * the next write fails. The action must not block, and replaces an earlier one.
     */
    public void onDisconnect(Runnable act) {
        out.onDisconnect(act);
    }

    /** Whether a response is incomplete, so that nothing else can be sent. */
    public boolean isInsideResponse() {
        return isInside;
    }
}
