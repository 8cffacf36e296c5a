package io.culver.mailbox.operation.api;

import io.culver.model.GroupName;
import io.culver.model.LoginName;

/**
 * What the audit log records of a call. Empty texts are left out.
 *
 * @param action its {@code event.action}, such as {@code disable-account}
 */
public record Audit(String action, String account, String newName, String group) {
    public static Audit of(String action) {
        return new Audit(action, "", "", "");
    }

    public Audit withAccount(LoginName name) {
        return new Audit(action, name.value(), newName, group);
    }

    public Audit withNewName(LoginName name) {
        return new Audit(action, account, name.value(), group);
    }

    public Audit withGroup(GroupName name) {
        return new Audit(action, account, newName, name.value());
    }
}
