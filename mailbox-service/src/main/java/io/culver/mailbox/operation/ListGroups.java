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
import java.util.List;
import java.util.Optional;

/** A group that does not exist has no users. */
@Description(
        name = "group list",
        right = Right.ACCOUNTS,
        text = "Lists all groups, or the users in one.")
public record ListGroups(
        @Argument(label = "GROUP", text = "The group whose users are listed.")
                Optional<GroupName> group)
        implements Operation<ListGroups.Names> {
    /** Of groups or of users; sorted, and at most 10,000. */
    public record Names(List<String> names) {}

    @Override
    public Audit audit() {
        return group.map(Audit.of("list-group")::withGroup).orElse(Audit.of("list-groups"));
    }

    @Override
    public Names run(Services on) {
        return new Names(
                group.isPresent()
                        ? on.accounts().groups().users(group.get()).stream()
                                .map(LoginName::value)
                                .toList()
                        : on.accounts().groups().list().stream().map(GroupName::value).toList());
    }

    @Override
    public void print(Names result, Output out) {
        result.names().forEach(name -> out.line("%s", name));
    }
}
