package io.culver.node.admin.mailbox;

import io.culver.model.AclEntry;
import io.culver.model.AclIdentifier;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.access.Access;
import io.culver.node.frame.access.Scoped;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.TextValue;

/**
 * With whom a mailbox is shared: a login name, {@code $group} or {@code anyone}, with a dash before
 * it for negative rights. RFC 4314 §2
 */
public record Grantee(String value) implements TextValue, Scoped {
    public Grantee {
        var _ = name(value);
    }

    public boolean isNegative() {
        return value.startsWith(AclEntry.NEGATIVE);
    }

    /** Without the dash. */
    public LoginName name() {
        return name(value);
    }

    private static LoginName name(String text) {
        return new LoginName(text.substring(text.startsWith(AclEntry.NEGATIVE) ? 1 : 0));
    }

    /**
     * Whether the caller shares as an administrator. Others share their own mailboxes, by the rules
     * of SETACL.
     */
    static boolean isChosenByAdministrator(Caller caller) {
        return caller.rights().contains(Right.ACCOUNTS) && !caller.isReadOnly();
    }

    @Override
    public void requireVisible(Caller caller, Access access) {

        if (!isChosenByAdministrator(caller) || caller.hasAllDomains()) {
            return;
        }
        if (name().value().equals(AclIdentifier.ANYONE)) {
            throw new MailException(
                    MailError.PERMISSION_DENIED,
                    "sharing with anyone needs the rights for all domains");
        }

        if (GroupName.of(name()).isEmpty()) {
            access.requireAccount(caller, name(), false);
        } else if (!access.has(caller, name())) {
            throw new MailException(
                    MailError.NO_SUCH_ACCOUNT, "no such group in your domains: " + name());
        }
    }

    @Override
    public String toString() {
        return value;
    }
}
