package io.culver.operations.group;

import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;

/** Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "group remove",
        right = Right.ACCOUNTS,
        text = "Removes users from a group, and so the rights that it gives them.")
public record RemoveFromGroup(
        @Argument(label = "GROUP", text = "The name of the group.") GroupName group,
        @Argument(label = "USER", text = "Login names.", repeats = true) LoginName user)
        implements Operation<Operation.Done> {
    @Override
    public Audit audit() {
        return Audit.of("remove-from-group").withAccount(user).withGroup(group);
    }

    @Override
    public Done run(Services on) {
        on.accounts().groups().remove(group, user);
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {}
}
