package io.culver.imap.extension.namespace;

import io.culver.imap.protocol.Extension;
import io.culver.imap.protocol.Grammar;
import io.culver.model.NameForm;

/** NAMESPACE. RFC 2342 */
public final class NamespaceExtension implements Extension {
    private final NameForm names;

    /**
     * @param names the form of mailbox names for accounts without their own
     */
    public NamespaceExtension(NameForm names) {
        this.names = names;
    }

    @Override
    public void extend(Grammar grammar) {
        grammar.capability("NAMESPACE").names(names).command(new Namespace());
    }
}
