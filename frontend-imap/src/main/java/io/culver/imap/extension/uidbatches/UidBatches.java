package io.culver.imap.extension.uidbatches;

import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.protocol.Command;
import io.culver.imap.protocol.MailboxView;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Signature;
import io.culver.imap.protocol.State;
import io.culver.imap.wire.ArgumentReader;
import io.culver.imap.wire.ResponseWriter;
import io.culver.model.MessageNumber;

/**
 * UIDBATCHES. The session's view finds each range without a call, so there is no limit on the
 * messages that they span, nor on how often a client asks. RFC 10022 §3.1
 */
final class UidBatches implements Command.Selected<UidBatches.Request> {
    /** The batches from {@code first} to {@code last}; batch 1 has the newest messages. */
    record Request(String tag, long size, long first, long last) {}

    @Override
    public Signature signature() {
        return Signature.of("UIDBATCHES");
    }

    /** {@code message-batches = "UIDBATCHES" SP nz-number [SP nz-number ":" nz-number]} */
    @Override
    public Request parse(ArgumentReader in) {
        long size = in.space().positive();
        if (in.isAtEnd()) {
            return new Request(in.commandTag(), size, 1, Long.MAX_VALUE);
        }
        long first = in.space().positive();
        if (!in.accept(':')) {
            throw in.error(":");
        }
        return new Request(in.commandTag(), size, first, in.positive());
    }

    @Override
    public Reply run(Request request, State.Selected selected, Responder out) {
        if (request.first() > request.last()) {
            return Reply.bad(code -> code.atom("CLIENTBUG"), "Invalid batch range");
        }
        if (request.size() < FrontendLimits.UID_BATCH_MIN) {
            return Reply.no(
                    code -> code.atom("TOOFEW"),
                    "Minimum batch size is " + FrontendLimits.UID_BATCH_MIN);
        }
        out.send(response -> write(request, selected.view(), response));
        return Reply.ok("UIDBATCHES completed");
    }

    /**
     * {@code "UIDBATCHES" search-correlator [SP uid-range *("," uid-range)]}. Each range reaches
     * down to the next one, and the last one to UID 1. RFC 10022 §3.1.4
     */
    private static void write(Request request, MailboxView view, ResponseWriter out) {
        out.atom("UIDBATCHES (TAG ").string(request.tag()).atom(")");
        long last = Math.min(request.last(), Math.ceilDiv(view.exists(), request.size()));
        for (long batch = request.first(); batch <= last; batch++) {
            long highest = view.exists() - (batch - 1) * request.size();
            long below = highest - request.size();
            out.atom(batch == request.first() ? " " : ",")
                    .uid(view.uid(new MessageNumber(highest)))
                    .atom(":")
                    .number(below < 1 ? 1 : view.uid(new MessageNumber(below)).value() + 1);
        }
    }
}
