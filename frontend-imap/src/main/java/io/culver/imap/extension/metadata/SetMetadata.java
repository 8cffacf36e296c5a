package io.culver.imap.extension.metadata;

import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.protocol.Code;
import io.culver.imap.protocol.Command;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Signature;
import io.culver.imap.protocol.State;
import io.culver.imap.wire.ArgumentReader;
import io.culver.imap.wire.ImapSyntaxException;
import io.culver.model.AnnotationName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.Octets;
import io.culver.model.RawText;
import io.culver.model.SpecialUse;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** SETMETADATA: sets or removes annotations in one atomic change. RFC 5464 §4.3 */
final class SetMetadata implements Command.Authenticated<SetMetadata.Request> {

    record Request(Optional<MailboxName> mailbox, Map<AnnotationName, Optional<Octets>> values) {
        Request {
            values = Map.copyOf(values);
        }
    }

    @Override
    public Signature signature() {
        return Signature.of("SETMETADATA");
    }

    /** {@code setmetadata = "SETMETADATA" SP mailbox SP entry-values} RFC 5464 §5 */
    @Override
    public Request parse(ArgumentReader in) {
        Optional<MailboxName> mailbox = in.space().mailboxOrNone();
        Map<AnnotationName, Optional<Octets>> values = new HashMap<>();
        in.space()
                .list(() ->
                        values.put(
                                name(in),
                                in.space().value().map(RawText::toBytes).map(Octets::wrap)));
        if (values.isEmpty()) {
            throw in.error("entry and value");
        }
        return new Request(mailbox, values);
    }

    private static AnnotationName name(ArgumentReader in) {
        int start = in.offset();
        AnnotationName name = MetadataEntries.name(in);
        if (!name.canHaveValue()) {
            throw new ImapSyntaxException(start, "entry that can have a value");
        }
        return name;
    }

    @Override
    public Reply run(Request request, State.LoggedIn state, Responder out) {
        if (request.values().keySet().stream().anyMatch(AnnotationName::isMark)) {
            return Reply.no(Code.NOPERM, "Only operators can set this");
        }
        if (request.values()
                .getOrDefault(AnnotationName.SPECIAL_USE, Optional.empty())
                .filter(SetMetadata::isVirtualUse)
                .isPresent()) {
            return Reply.no(Code.USEATTR, "Virtual mailboxes are not supported"); // RFC 6154 §4
        }
        boolean isTooLong =
                request.values().values().stream()
                        .flatMap(Optional::stream)
                        .anyMatch(value -> value.size() > FrontendLimits.ANNOTATION);
        if (isTooLong) {
            return Reply.no(
                    code -> code.atom("METADATA MAXSIZE ").number(FrontendLimits.ANNOTATION),
                    "Value is too long");
        }
        try {
            state.account().setMetadata(request.mailbox(), request.values());
        } catch (MailException refusal) {
            refusal.rethrowUnless(MailError.LIMIT);
            return Reply.no(code -> code.atom("METADATA TOOMANY"), "Too many annotations");
        }
        return Reply.ok("SETMETADATA completed");
    }

    private static boolean isVirtualUse(Octets value) {
        String attribute = value.utf8().strip();
        return SpecialUse.parse(attribute).filter(SpecialUse::isVirtual).isPresent();
    }
}
