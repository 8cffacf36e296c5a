package io.culver.imap.extension.acl;

import io.culver.imap.protocol.Code;
import io.culver.imap.protocol.Command;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Signature;
import io.culver.imap.protocol.State;
import io.culver.imap.wire.ArgumentReader;
import io.culver.imap.wire.ImapSyntaxException;
import io.culver.model.AclIdentifier;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.Rights;
import io.culver.model.RightsChange;
import java.util.Optional;

/** SETACL: changes the rights of an identifier. RFC 4314 §3.1 */
final class SetAcl implements Command.Authenticated<SetAcl.Request> {

    record Request(MailboxName mailbox, WrittenIdentifier identifier, RightsChange change) {}

    @Override
    public Signature signature() {
        return Signature.of("SETACL");
    }

    /** {@code setacl = "SETACL" SP mailbox SP identifier SP mod-rights} RFC 4314 §7 */
    @Override
    public Request parse(ArgumentReader in) {
        MailboxName mailbox = in.space().mailbox();
        WrittenIdentifier identifier = WrittenIdentifier.read(in.space());
        return new Request(mailbox, identifier, change(in.space()));
    }

    /** {@code mod-rights = astring ;; +rights to add, -rights to remove, rights to replace} */
    private static RightsChange change(ArgumentReader in) {
        int start = in.offset();
        String written = in.astring();
        try {
            if (written.startsWith("+")) {
                return new RightsChange.Add(Rights.parse(written.substring(1)));
            }
            return written.startsWith("-")
                    ? new RightsChange.Remove(Rights.parse(written.substring(1)))
                    : new RightsChange.Replace(Rights.parse(written));
        } catch (IllegalArgumentException _) {
            throw new ImapSyntaxException(start, "rights");
        }
    }

    @Override
    public Reply run(Request request, State.LoggedIn state, Responder out) {
        String identifier = request.identifier().normal();
        if (!request.change().applyTo(Rights.NONE).isEmpty()) {
            // All these users would have to list the mailbox.
            if (identifier.equals(AclIdentifier.ANYONE)) {
                return Reply.no(Code.NOPERM, "Only operators can share with anyone");
            }
            Optional<GroupName> group = GroupName.of(new LoginName(identifier));
            if (group.isPresent() && !state.account().groups().contains(group.get())) {
                return Reply.no(Code.NOPERM, "You are not in this group");
            }
        }
        return reply(
                state.account().setAcl(request.mailbox(), identifier, request.change()),
                "SETACL completed");
    }

    /**
     * Mail programs must show an alert. Its text is in ASCII for those before IMAP4rev2. RFC 9051
     * §7.1
     */
    static Reply reply(Optional<String> left, String completed) {
        return left.map(it -> Reply.ok(Code.ALERT, it.replaceAll("[^ -~]", "?")))
                .orElseGet(() -> Reply.ok(completed));
    }
}
