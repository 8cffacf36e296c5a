package io.culver.node.frame.access;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.Set;

/** Nobody gives rights that they lack. Fails with {@code ALREADY_EXISTS}. */
@Description(
        name = "support add",
        right = Right.ACCOUNTS,
        givesNoAccess = true,
        text = {
            "Lets the user of an account help the users of a domain in the console.",
            "The caller needs the rights sessions and mail, too. The appointed user gets no token.",
            "The rights hold only while and where the caller's do."
        })
public record AddSupport(
        @Argument(label = "DOMAIN", text = "The domain, such as example.org.") DomainName domain,
        @Argument(label = "NAME", text = "The account's login name.") LoginName account)
        implements Operation<AccessTopic, Operation.Done> {
    @Override
    public Audit audit() {
        return Audit.of("add-support").withDomain(domain).withNewName(account);
    }

    @Override
    public Done run(Call<AccessTopic> on) {
        if (!on.caller().rights().containsAll(Set.of(Right.SESSIONS, Right.MAIL))) {
            throw new MailException(
                    MailError.PERMISSION_DENIED,
                    "appointing support needs the rights sessions and mail");
        }
        DirectoryEntry entry = on.accounts().names().entry(account);
        on.topic().appointments().add(entry, domain, on.topic().callers().chainOf(on.caller()));
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("%s supports %s", account, domain);
    }
}
