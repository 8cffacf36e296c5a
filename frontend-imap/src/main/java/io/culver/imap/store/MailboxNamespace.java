package io.culver.imap.store;

import io.culver.model.MailboxName;
import io.culver.model.NamespaceNames;

/** Whose mailboxes have names with a prefix. RFC 2342 */
public enum MailboxNamespace {
    PERSONAL(""),
    /** The login name of the owner follows. */
    OTHER_USERS(NamespaceNames.STANDARD.otherUsers() + MailboxName.SEPARATOR),
    /** Those of accounts that belong to nobody. The login name of the account follows. */
    SHARED(NamespaceNames.STANDARD.shared() + MailboxName.SEPARATOR);

    private final String prefix;

    MailboxNamespace(String prefix) {
        this.prefix = prefix;
    }

    public String prefix() {
        return prefix;
    }

    public static MailboxNamespace of(MailboxName name) {
        String path = name.value() + MailboxName.SEPARATOR;
        if (path.startsWith(OTHER_USERS.prefix)) {
            return OTHER_USERS;
        }
        return path.startsWith(SHARED.prefix) ? SHARED : PERSONAL;
    }
}
