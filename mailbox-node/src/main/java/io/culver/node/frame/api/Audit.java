package io.culver.node.frame.api;

import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.proto.log.AuditLine;
import io.culver.proto.log.LogFacts;

/**
 * What the audit log records of a call. Empty texts are left out.
 *
 * @param action its {@code event.action}, such as {@code disable-account}
 * @param credential the name of an app password
 */
public record Audit(
        String action, String account, String newName, String group, String credential) {
    public Audit(String action, String account, String newName, String group) {
        this(action, account, newName, group, "");
    }

    /** An argument that is no account or domain, and stands in their place. */
    public interface Subject {
        Audit audit(String action);
    }

    public static Audit of(String action) {
        return new Audit(action, "", "", "");
    }

    /**
     * Whether the call only reads, also if its operation can change something with other arguments.
     */
    boolean isOfReading() {
        return action.matches("(find|list|preview|show|verify)-.*");
    }

    public Audit withAccount(LoginName name) {
        return new Audit(action, name.value(), newName, group, credential);
    }

    /** The domain stands in place of the account, as {@code @example.org}. */
    public Audit withDomain(DomainName domain) {
        return new Audit(action, "@" + domain, newName, group, credential);
    }

    public Audit withNewName(LoginName name) {
        return new Audit(action, account, name.value(), group, credential);
    }

    /**
     * Writes the line.
     *
     * @param reason why the call failed; empty if it did not
     */
    public void log(Caller caller, String reason) {
        new AuditLine(caller.address().orElse(null))
                .event("iam", action, reason.isEmpty())
                .reason(reason)
                .with("user.name", caller.name().map(LoginName::value).orElse(""))
                .with("user.target.name", account)
                .with("user.changes.name", newName)
                .with("group.name", group)
                .with("credential", credential)
                .log("Operator's command");
    }

    public Audit withCredential(String name) {
        return new Audit(action, account, newName, group, name);
    }

    public Audit withGroup(GroupName name) {
        return new Audit(action, account, newName, name.value(), credential);
    }

    /**
     * An operator must repeat erasures after a restore, and a name can have had several accounts.
     */
    public static void logErasure(Caller caller, LoginName name, AccountId account) {
        new AuditLine(caller.address().orElse(null))
                .event("iam", "order-erasure", true)
                .with("user.name", caller.name().map(LoginName::value).orElse(""))
                .with("user.target.name", name.value())
                .with(LogFacts.ACCOUNT, account.toString())
                .log("Erasure ordered");
    }
}
