package io.culver.node.admin.group;

import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/** Fails with {@code NO_SUCH_ACCOUNT}. */
@Description(
        name = "group remove",
        right = Right.ACCOUNTS,
        text = "Removes users from a group, and so the rights that it gives them.")
public record RemoveFromGroup(
        @Argument(label = "GROUP", text = "The name of the group.") GroupName group,
        @Argument(label = "USER", text = "Login names.", repeats = true) LoginName user)
        implements Operation<GroupTopic, RemoveFromGroup.Removed> {
    /**
     * The result.
     *
     * @param abandoned whether the group now has no users, but shares or addresses
     */
    public record Removed(boolean abandoned) {}

    @Override
    public Audit audit() {
        return Audit.of("remove-from-group").withAccount(user).withGroup(group);
    }

    @Override
    public Removed run(Call<GroupTopic> on) {
        on.accounts().setMember(group, user, false);
        return new Removed(on.topic().erasure().isAbandoned(group));
    }

    @Override
    public void print(Removed result, Output out) {
        if (result.abandoned()) {
            out.note(
                    "the group is empty, and keeps its shares and addresses for its next users; 'group delete' ends them");
        }
    }
}
