package io.culver.node.admin.group;

import io.culver.model.GroupName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;

/** Can be repeated. Fails with {@code CANNOT} while the group has users, or keeps a share. */
@Description(
        name = "group delete",
        right = Right.ACCOUNTS,
        text = {
            "Deletes a group without users, with its addresses and all rights that were given to it.",
            "Until then, whoever is added to the group gets these."
        })
public record DeleteGroup(
        @Argument(label = "GROUP", text = "The name of the group.") GroupName group)
        implements Operation<GroupTopic, DeleteGroup.Deleted> {
    /** The result. */
    public record Deleted(boolean hadDeletedUsers) {}

    @Override
    public Audit audit() {
        return Audit.of("delete-group").withGroup(group);
    }

    @Override
    public Deleted run(Call<GroupTopic> on) {
        if (group.equals(GroupName.UNKNOWN)) {
            throw new MailException(MailError.CANNOT, "this group is built in");
        }
        if (on.topic().erasure().hasLiveUsers(group)) {
            throw new MailException(
                    MailError.CANNOT,
                    "the group has users: first take them out with 'group remove'");
        }
        boolean hadDeletedUsers = on.topic().erasure().run(group);
        if (on.topic().erasure().isAbandoned(group)) {
            on.accounts().groups().register(group);
            throw new MailException(
                    MailError.CANNOT,
                    "an account that is damaged or being moved still shares mail with the group: repeat this once it works again, or is deleted");
        }
        return new Deleted(hadDeletedUsers);
    }

    @Override
    public void print(Deleted result, Output out) {
        out.line("group %s deleted", group.value());
        if (result.hadDeletedUsers()) {
            out.note(
                    "its deleted users are now in the group (unknown): if you undelete one, all negative rights of groups apply until you take them out of it");
        }
    }
}
