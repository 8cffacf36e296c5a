package io.culver.node.frame.access;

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
import java.util.Optional;

/**
 * The name is no {@link LoginName}, as this changes no account, and the name may have none. Fails
 * with {@code NO_SUCH_ACCOUNT}.
 */
@Description(
        name = "support remove",
        right = Right.ACCOUNTS,
        text = "Takes the rights from somebody who supports this domain and no other.")
public record RemoveSupport(
        @Argument(label = "DOMAIN", text = "The domain, such as example.org.") DomainName domain,
        @Argument(label = "NAME", text = "As support list has it.") String name)
        implements Operation<AccessTopic, Operation.Done> {
    public RemoveSupport {
        name = new LoginName(name).value();
    }

    @Override
    public Audit audit() {
        return Audit.of("remove-support").withDomain(domain).withNewName(new LoginName(name));
    }

    @Override
    public Done run(Call<AccessTopic> on) {
        Optional<Administrator> found =
                on.topic()
                        .administrators()
                        .named(new LoginName(name))
                        .filter(it -> it.isSupportOf(domain));
        if (found.isEmpty() || !on.topic().access().has(on.caller(), found.get().name())) {
            throw new MailException(MailError.NO_SUCH_ACCOUNT, "the domain has no such support");
        }
        on.topic().dismissals().remove(found.get());
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("%s no longer supports %s", name, domain);
    }
}
