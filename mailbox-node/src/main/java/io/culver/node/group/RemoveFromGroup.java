package io.culver.node.group;

import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.node.api.Argument;
import io.culver.node.api.Audit;
import io.culver.node.api.Call;
import io.culver.node.api.Description;
import io.culver.node.api.Operation;
import io.culver.node.api.Output;
import io.culver.node.api.Right;

/** Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "group remove",
        right = Right.ACCOUNTS,
        text = "Removes users from a group, and so the rights that it gives them.")
public record RemoveFromGroup(
        @Argument(label = "GROUP", text = "The name of the group.") GroupName group,
        @Argument(label = "USER", text = "Login names.", repeats = true) LoginName user)
        implements Operation<GroupTopic, Operation.Done> {
    @Override
    public Audit audit() {
        return Audit.of("remove-from-group").withAccount(user).withGroup(group);
    }

    @Override
    public Done run(Call<GroupTopic> on) {
        on.accounts().setMember(group, user, false);
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {}
}
