package io.culver.node.admin.group;

import io.culver.accounts.hosting.GroupAddresses;
import io.culver.model.GroupName;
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

/** Fails with {@code NO_SUCH_TARGET} if the group does not have the address. */
@Description(
        name = "group address remove",
        right = Right.ACCOUNTS,
        text = "Removes an address of a group. Its users and their mail stay.")
public record RemoveGroupAddress(
        @Argument(label = "GROUP", text = "The name of the group.") GroupName group,
        @Argument(label = "ADDRESS", text = "Such as info@example.org.") LoginName address)
        implements Operation<GroupTopic, Operation.Done> {
    @Override
    public Audit audit() {
        return Audit.of("remove-group-address").withGroup(group).withNewName(address);
    }

    @Override
    public Done run(Call<GroupTopic> on) {
        GroupAddresses addresses = on.topic().addresses();
        if (!addresses.has(group, address)) {
            throw new MailException(
                    MailError.NO_SUCH_TARGET, "The group does not have this address");
        }
        addresses.remove(group, address);
        return new Done();
    }

    @Override
    public void print(Done done, Output out) {
        out.line("address %s removed", address);
    }
}
