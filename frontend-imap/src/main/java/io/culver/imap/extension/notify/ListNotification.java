package io.culver.imap.extension.notify;

import io.culver.imap.protocol.Untagged;
import io.culver.imap.wire.ResponseWriter;
import io.culver.model.AccountNews.Name;
import io.culver.model.ListedMailbox;
import io.culver.model.MailboxName;
import io.culver.model.SpecialUse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * LIST for a mailbox that was created, deleted, renamed, subscribed or unsubscribed. RFC 5465 §5.4,
 * §5.5
 *
 * @param old the former name, if the mailbox was renamed
 */
record ListNotification(
        ListedMailbox listed, boolean exists, boolean hasChildren, Optional<MailboxName> old)
        implements Untagged {
    static ListNotification of(Name name, Optional<MailboxName> old) {
        return new ListNotification(
                name.listed(), name.status().isPresent(), name.hasChildren(), old);
    }

    @Override
    public void writeTo(ResponseWriter out) {
        out.atom("LIST ").list(attributes(), out::atom);
        out.space().separator().space().mailbox(listed.name());
        old.ifPresent(it -> out.atom(" (\"OLDNAME\" (").mailbox(it).atom("))"));
    }

    private List<String> attributes() {
        List<String> attributes = new ArrayList<>();
        if (!exists) {
            attributes.add("\\NonExistent");
        } else {
            attributes.add(hasChildren ? "\\HasChildren" : "\\HasNoChildren");
        }
        if (listed.isSubscribed()) {
            attributes.add("\\Subscribed");
        }
        listed.use().map(SpecialUse::attribute).ifPresent(attributes::add);
        return attributes;
    }
}
