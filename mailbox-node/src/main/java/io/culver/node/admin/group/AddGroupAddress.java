package io.culver.node.admin.group;

import io.culver.accounts.limits.GroupLimits;
import io.culver.accounts.store.DirectoryEntry;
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
import java.util.Optional;

/** Fails with {@code ALREADY_EXISTS}, {@code CANNOT}, {@code INVALID} or {@code LIMIT}. */
@Description(
        name = "group address add",
        right = Right.ACCOUNTS,
        text = {
            "Gives a group an address: each of its users gets a copy of the mail.",
            "Postfix needs the table groups in virtual_alias_maps. The group can have 1,000 users."
        })
public record AddGroupAddress(
        @Argument(label = "GROUP", text = "The name of the group.") GroupName group,
        @Argument(label = "ADDRESS", text = "Such as info@example.org.") LoginName address)
        implements Operation<GroupTopic, Operation.Done> {
    @Override
    public Audit audit() {
        return Audit.of("add-group-address").withGroup(group).withNewName(address);
    }

    @Override
    public Done run(Call<GroupTopic> on) {
        Optional<DirectoryEntry> holder = on.directory().find(address);
        if (holder.isPresent()) {
            throw on.topic()
                    .access()
                    .taken(
                            on.caller(),
                            holder.get(),
                            "first remove that alias, or rename the account");
        }
        int users = on.accounts().groups().accounts(group, GroupLimits.MEMBERS + 1).size();
        if (users == 0) {
            throw new MailException(MailError.CANNOT, "The group has no users: add them first");
        }
        if (users > GroupLimits.MEMBERS) {
            throw tooManyUsers();
        }
        on.topic().addresses().add(group, address);
        return new Done();
    }

    static MailException tooManyUsers() {
        return new MailException(
                MailError.LIMIT,
                "A group with an address can have %s users; for more, use a mailing list or a shared mailbox"
                        .formatted(GroupLimits.MEMBERS));
    }

    @Override
    public void print(Done done, Output out) {
        out.line("address %s added", address);
    }
}
