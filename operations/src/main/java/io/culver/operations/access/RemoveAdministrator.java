package io.culver.operations.access;

import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;

/** Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "administrator remove",
        right = Right.SYSTEM,
        text = "Removes an administrator. Their token ends at once; an account of this name stays.")
public record RemoveAdministrator(
        @Argument(label = "NAME", text = "The administrator's name.") LoginName name)
        implements Operation<Operation.Done> {
    @Override
    public Audit audit() {
        return Audit.of("remove-administrator").withAccount(name);
    }

    @Override
    public Done run(Services on) {
        if (!on.get(Administrators.class).remove(name)) {
            throw new MailException(
                    MailError.NO_SUCH_ACCOUNT, "no administrator has the name " + name);
        }
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("administrator %s removed", name);
    }
}
