package io.culver.imap.base.append;

import io.culver.imap.protocol.AppendUid;
import io.culver.imap.protocol.Command;
import io.culver.imap.protocol.Grammar;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Signature;
import io.culver.imap.protocol.State;
import io.culver.imap.store.AppendSession;
import io.culver.imap.wire.ArgumentReader;
import io.culver.model.AppendResult;
import io.culver.model.MailboxName;

/** APPEND: streams messages from the client to the store. RFC 9051 §6.3.12, RFC 3502 */
public final class Append implements Command.Authenticated<Append.Request> {

    private final Grammar grammar;

    /**
     * @param grammar defines the forms of a message, and whether one APPEND may contain several
     */
    public Append(Grammar grammar) {
        this.grammar = grammar;
    }

    /**
     * @param in positioned at the octets of the first message; {@code run} continues there
     */
    record Request(MailboxName target, AppendMessage first, ArgumentReader in) {}

    @Override
    public Signature signature() {
        return Signature.of("APPEND").withMessageAfter(1);
    }

    /** {@code append = "APPEND" SP mailbox 1*append-message} RFC 4466 §6 */
    @Override
    public Request parse(ArgumentReader in) {
        var target = in.space().mailbox();
        return new Request(target, AppendMessage.parse(in, grammar), in);
    }

    @Override
    public Reply run(Request request, State.LoggedIn state, Responder out) {
        ArgumentReader in = request.in();
        try (AppendSession session = begin(request.target(), state)) {
            AppendMessage message = request.first();
            message.store(session, request.target(), in, state);
            for (int count = 2; !in.isAtEnd() && grammar.appendsMany(); count++) {
                grammar.messageLimit().checkSave(count);
                message = AppendMessage.parse(in, grammar);
                message.store(session, request.target(), in, state);
            }
            in.end();
            AppendResult appended = session.commit();
            if (state instanceof State.Selected selected
                    && selected.mailbox().account().id().equals(session.account())) {
                // The target may be the selected mailbox.
                selected.view().sync().expect(appended.modSeq());
            }
            return state.account().showsUids(request.target())
                    ? Reply.ok(new AppendUid(appended), "APPEND completed")
                    : Reply.ok("APPEND completed");
        }
    }

    private static AppendSession begin(MailboxName target, State.LoggedIn state) {
        return state instanceof State.Selected selected
                ? selected.mailbox().append(target, selected.announcesAfter())
                : state.account().append(target);
    }
}
