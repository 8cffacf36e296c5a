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
import java.util.List;

/** A group keeps its addresses when its last user leaves. */
@Description(
        name = "group address list",
        right = Right.LOOKUP,
        reads = true,
        text = "Lists the addresses of a group.")
public record ListGroupAddresses(
        @Argument(label = "GROUP", text = "The name of the group.") GroupName group)
        implements Operation<GroupTopic, ListGroupAddresses.Listed> {
    /** In alphabetical order. */
    public record Listed(List<LoginName> addresses) {}

    @Override
    public Audit audit() {
        return Audit.of("list-group-addresses").withGroup(group);
    }

    @Override
    public Listed run(Call<GroupTopic> on) {
        return new Listed(on.topic().addresses().of(group));
    }

    @Override
    public void print(Listed listed, Output out) {
        listed.addresses().forEach(it -> out.line("%s", it));
    }
}
