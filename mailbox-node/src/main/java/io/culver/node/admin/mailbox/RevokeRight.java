package io.culver.node.admin.mailbox;

import io.culver.model.LoginName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.Map;

/** Can be repeated. */
@Description(
        name = "mailbox revoke",
        audit = "set-acl",
        right = Right.ACCOUNTS,
        users = true,
        byLink = true,
        text = {
            "Revokes what 'mailbox shares' lists with a key.",
            "These are the rights of people beyond your domains, and the name, Bcc, Reply-To or signature of an identity."
        })
public record RevokeRight(
        @Argument(label = "NAME", text = "The account's login name.") LoginName account,
        @Argument(label = "KEY", text = "From 'mailbox shares'.") String key)
        implements Operation<MailboxTopic, RevokeRight.Revoked> {
    /**
     * The result.
     *
     * @param found false if nothing has this key
     */
    public record Revoked(boolean found) {}

    @Override
    public Revoked run(Call<MailboxTopic> on) {
        Map<KeyedRight, Runnable> named = KeyedRight.allOf(account, on);
        named.keySet().removeIf(it -> !it.key().equals(key));
        named.values().forEach(Runnable::run);
        return new Revoked(!named.isEmpty());
    }

    @Override
    public void print(Revoked result, Output out) {
        out.line(result.found() ? "%s is revoked" : "nothing has the key %s", key);
    }
}
