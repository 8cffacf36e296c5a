package io.culver.mailbox.operation;

import io.culver.mailbox.operation.api.Argument;
import io.culver.mailbox.operation.api.Audit;
import io.culver.mailbox.operation.api.Description;
import io.culver.mailbox.operation.api.Operation;
import io.culver.mailbox.operation.api.Output;
import io.culver.mailbox.operation.api.Right;
import io.culver.mailbox.operation.api.Services;
import io.culver.model.GroupName;
import io.culver.model.LoginName;

/** Fails with {@code NO_SUCH_ACCOUNT} or {@code LIMIT}. */
@Description(
        name = "group add",
        right = Right.ACCOUNTS,
        text = "Adds users to a group, which need not exist.")
public record AddToGroup(
        @Argument(label = "GROUP", text = "The name of the group.") GroupName group,
        @Argument(label = "USER", text = "Login names.", repeats = true) LoginName user)
        implements Operation<Operation.Done> {
    @Override
    public Audit audit() {
        return Audit.of("add-to-group").withAccount(user).withGroup(group);
    }

    @Override
    public Done run(Services on) {
        on.accounts().groups().add(group, user);
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {}
}
