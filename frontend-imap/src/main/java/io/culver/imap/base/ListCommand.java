package io.culver.imap.base;

import io.culver.imap.base.MailboxTree.Node;
import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.protocol.Command;
import io.culver.imap.protocol.ListReturnOption;
import io.culver.imap.protocol.Registry;
import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Session;
import io.culver.imap.protocol.Signature;
import io.culver.imap.protocol.State;
import io.culver.imap.wire.ArgumentReader;
import io.culver.model.ListedMailbox;
import io.culver.model.SpecialUse;
import io.culver.runtime.schedule.Effort;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/** LIST with selection and return options. RFC 9051 §6.3.9, RFC 5258, RFC 5819, RFC 6154 */
final class ListCommand implements Command.Authenticated<ListRequest> {

    private final Registry<ListReturnOption> returnOptions;

    ListCommand(Registry<ListReturnOption> returnOptions) {
        this.returnOptions = returnOptions;
    }

    @Override
    public Signature signature() {
        return Signature.of("LIST");
    }

    @Override
    public ListRequest parse(ArgumentReader in) {
        return new ListArguments(returnOptions, in).read();
    }

    @Override
    public Reply run(ListRequest request, State.LoggedIn state, Responder out) {
        if (!request.isExtended() && request.patterns().getFirst().equals(ListPattern.EMPTY)) {
            out.send(ListResponse.separator("LIST"));
            return Reply.ok("LIST completed");
        }
        return Effort.read(FrontendLimits.MATCHING, () -> list(request, state, out));
    }

    private static Reply list(ListRequest request, State.LoggedIn state, Responder out) {
        var tree = MailboxTree.of(state, request.patterns(), request.selection().isRecursive());
        char separator = state.session().names().separator();
        ListRequest.Selection selection = request.selection();
        boolean isRecursive = selection.isRecursive() && selection.isSubscribed();
        Set<String> parents = isRecursive ? tree.ancestors(selection::isMetBy) : Set.of();
        Set<String> parentsOfUnlisted =
                isRecursive ? tree.ancestors(it -> isUnlisted(it, request, separator)) : Set.of();
        List<Node> shown = new ArrayList<>();
        for (Node mailbox : tree.nodes()) {
            String name = mailbox.name();
            if (request.matches(name, separator)
                    && (selection.isMetBy(mailbox)
                            || parentsOfUnlisted.contains(name)
                            || (selection.includesMissingParents()
                                    && tree.isMissingParent(mailbox)))) {
                shown.add(mailbox);
            }
        }
        List<ListedMailbox> existing =
                shown.stream().filter(Node::exists).map(it -> it.listed().orElseThrow()).toList();
        List<BiConsumer<ListedMailbox, Responder>> extensions =
                request.extensionOptions().stream().map(it -> it.begin(state, existing)).toList();
        for (Node mailbox : shown) {
            String name = mailbox.name();
            List<String> attributes = attributes(mailbox, tree, request, state.session());
            out.send(ListResponse.of("LIST", attributes, name, parents.contains(name)));
            if (mailbox.exists()) {
                extensions.forEach(each -> each.accept(mailbox.listed().orElseThrow(), out));
            }
        }
        return Reply.ok("LIST completed");
    }

    /**
     * Whether the mailbox meets the selection options but matches no pattern: RECURSIVEMATCH then
     * lists the parents that do match. RFC 5258 §3.3
     */
    private static boolean isUnlisted(Node mailbox, ListRequest request, char separator) {
        return request.selection().isMetBy(mailbox) && !request.matches(mailbox.name(), separator);
    }

    private static List<String> attributes(
            Node mailbox, MailboxTree tree, ListRequest request, Session session) {
        List<String> attributes = new ArrayList<>();
        // IMAP4rev1 has no \NonExistent, except with the option SUBSCRIBED: RFC 5258 §3.1
        if (!mailbox.exists() && (session.isRev2() || request.selection().isSubscribed())) {
            attributes.add("\\NonExistent");
        } else if (tree.isNoselect(mailbox)) {
            attributes.add("\\Noselect");
        }
        if (mailbox.exists() || tree.isMissingParent(mailbox)) {
            attributes.add(tree.childAttribute(mailbox));
        }
        if (request.returnSubscribed() && mailbox.isSubscribed()) {
            attributes.add("\\Subscribed");
        }
        mailbox.use().map(SpecialUse::attribute).ifPresent(attributes::add);
        return attributes;
    }
}
