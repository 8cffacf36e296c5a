package io.culver.imap.extension.quota;

import io.culver.imap.protocol.Code;
import io.culver.imap.protocol.Command;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Signature;
import io.culver.imap.protocol.State;
import io.culver.imap.wire.ArgumentReader;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Quota;

/** GETQUOTA: returns usage and limits of a quota root. RFC 9208 §4.1.1 */
final class GetQuota implements Command.Authenticated<GetQuota.Request> {

    record Request(String root) {}

    @Override
    public Signature signature() {
        return Signature.of("GETQUOTA");
    }

    /** {@code getquota = "GETQUOTA" SP quota-root-name} RFC 9208 §7 */
    @Override
    public Request parse(ArgumentReader in) {
        return new Request(in.space().astring());
    }

    @Override
    public Reply run(Request request, State.LoggedIn state, Responder out) {
        try {
            Quota quota =
                    state.account().quota(QuotaRoots.toStored(request.root(), state.session()));
            out.send(new QuotaResponse(request.root(), quota));
            return Reply.ok("GETQUOTA completed");
        } catch (MailException refusal) {
            refusal.rethrowUnless(MailError.NO_SUCH_ACCOUNT);
            return Reply.no(Code.NONEXISTENT, "No such quota root");
        }
    }
}
