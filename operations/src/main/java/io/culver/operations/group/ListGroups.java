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
import java.util.List;
import java.util.Optional;

/** A group that does not exist has no users. */
@Description(
        name = "group list",
        right = Right.LOOKUP,
        reads = true,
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
