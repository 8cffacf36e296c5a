package io.culver.imap.base;

import io.culver.imap.base.MailboxTree.Node;
import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.protocol.Command;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Signature;
import io.culver.imap.protocol.State;
import io.culver.imap.wire.ArgumentReader;
import io.culver.model.NameForm;
import io.culver.model.SpecialUse;
import io.culver.runtime.schedule.Effort;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * LSUB: lists subscribed names and, for a pattern that ends with {@code %}, their matching parents
 * as {@code \Noselect}. RFC 3501 §6.3.9
 *
 * <p>Its responses contain special-use attributes, which Outlook expects here: without them it
 * creates a second Sent and Drafts.
 */
final class Lsub implements Command.Authenticated<Lsub.Request> {

    private static final List<String> NOSELECT = List.of("\\Noselect");

    record Request(ListPattern pattern) {}

    @Override
    public Signature signature() {
        return Signature.of("LSUB");
    }

    /** {@code lsub = "LSUB" SP mailbox SP list-mailbox} RFC 3501 §9 */
    @Override
    public Request parse(ArgumentReader in) {
        return new Request(ListPattern.read(in.space()));
    }

    @Override
    public Reply run(Request request, State.LoggedIn state, Responder out) {
        return Effort.read(FrontendLimits.MATCHING, () -> list(request, state, out));
    }

    private static Reply list(Request request, State.LoggedIn state, Responder out) {
        Map<String, List<String>> found = new TreeMap<>();
        var tree = MailboxTree.of(state, List.of(request.pattern()));
        for (Node mailbox : tree.nodes()) {
            if (mailbox.isSubscribed()) {
                match(mailbox, tree, request.pattern(), state.session().names(), found);
            }
        }
        found.forEach((name, attributes) -> out.send(ListResponse.of("LSUB", attributes, name)));
        return Reply.ok("LSUB completed");
    }

    private static void match(
            Node subscribed,
            MailboxTree tree,
            ListPattern pattern,
            NameForm form,
            Map<String, List<String>> found) {
        if (pattern.matches(subscribed.name(), form.separator())) {
            List<String> uses = subscribed.use().map(SpecialUse::attribute).stream().toList();
            found.put(subscribed.name(), tree.isNoselect(subscribed) ? NOSELECT : uses);
        } else if (pattern.text().endsWith("%")) {
            for (Optional<String> parent = form.parent(subscribed.name());
                    parent.isPresent();
                    parent = form.parent(parent.get())) {
                if (pattern.matches(parent.get(), form.separator())) {
                    found.putIfAbsent(parent.get(), NOSELECT);
                }
            }
        }
    }
}
