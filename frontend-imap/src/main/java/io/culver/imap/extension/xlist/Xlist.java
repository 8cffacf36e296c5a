package io.culver.imap.extension.xlist;

import io.culver.imap.base.ListPattern;
import io.culver.imap.base.ListResponse;
import io.culver.imap.base.MailboxTree;
import io.culver.imap.base.MailboxTree.Node;
import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.protocol.Command;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Signature;
import io.culver.imap.protocol.State;
import io.culver.imap.wire.ArgumentReader;
import io.culver.model.MailboxName;
import io.culver.model.SpecialUse;
import io.culver.runtime.schedule.Effort;
import java.util.ArrayList;
import java.util.List;

/**
 * XLIST: LIST with special-use attributes, in Gmail's names as well as those of RFC 6154. Outlook
 * 2013 and 2016 support only this.
 */
final class Xlist implements Command.Authenticated<Xlist.Request> {

    record Request(ListPattern pattern) {}

    @Override
    public Signature signature() {
        return Signature.of("XLIST");
    }

    /** {@code xlist = "XLIST" SP mailbox SP list-mailbox} */
    @Override
    public Request parse(ArgumentReader in) {
        return new Request(ListPattern.read(in.space()));
    }

    @Override
    public Reply run(Request request, State.LoggedIn state, Responder out) {
        return Effort.read(FrontendLimits.MATCHING, () -> list(request, state, out));
    }

    private static Reply list(Request request, State.LoggedIn state, Responder out) {
        ListPattern pattern = request.pattern();
        if (pattern.equals(ListPattern.EMPTY)) {
            out.send(ListResponse.separator("XLIST"));
        }
        var tree = MailboxTree.of(state, List.of(pattern));
        char separator = state.session().names().separator();
        for (Node mailbox : tree.nodes()) {
            boolean isNoselect = tree.isNoselect(mailbox);
            if ((mailbox.exists() || isNoselect) && pattern.matches(mailbox.name(), separator)) {
                List<String> attributes = new ArrayList<>();
                if (isNoselect) {
                    attributes.add("\\Noselect");
                }
                attributes.add(tree.childAttribute(mailbox));
                attributes.addAll(uses(mailbox));
                out.send(ListResponse.of("XLIST", attributes, mailbox.name()));
            }
        }
        return Reply.ok("XLIST completed");
    }

    private static List<String> uses(Node mailbox) {
        return mailbox.name().equals(MailboxName.INBOX.value())
                ? List.of("\\Inbox")
                : mailbox.use().map(Xlist::names).orElse(List.of());
    }

    private static List<String> names(SpecialUse use) {
        return switch (use) {
            case ALL -> List.of(use.attribute(), "\\AllMail");
            case FLAGGED -> List.of(use.attribute(), "\\Starred");
            case JUNK -> List.of(use.attribute(), "\\Spam");
            case ARCHIVE, DRAFTS, IMPORTANT, SENT, TRASH -> List.of(use.attribute());
        };
    }
}
