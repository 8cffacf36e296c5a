package io.culver.standalone.administration;

import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.AddToGroupRequest;
import io.culver.proto.mailbox.v1.GroupAdministrationGrpc;
import io.culver.proto.mailbox.v1.ListGroupRequest;
import io.culver.proto.mailbox.v1.ListGroupsRequest;
import io.culver.proto.mailbox.v1.RemoveFromGroupRequest;
import java.util.List;

/** Lists and changes groups of users. */
public final class GroupClient {
    private final AdministrationClient client;

    public GroupClient(AdministrationClient client) {
        this.client = client;
    }

    /**
     * Adds a user to a group.
     *
     * @throws MailException NO_SUCH_ACCOUNT, LIMIT
     */
    public void add(GroupName group, LoginName user) {
        var request =
                AddToGroupRequest.newBuilder()
                        .setGroup(group.value())
                        .setLogin(user.value())
                        .build();
        var _ = ServiceCalls.read(() -> calls().addToGroup(request)); // can be repeated
    }

    /**
     * Removes a user from a group.
     *
     * @throws MailException NO_SUCH_ACCOUNT
     */
    public void remove(GroupName group, LoginName user) {
        var request =
                RemoveFromGroupRequest.newBuilder()
                        .setGroup(group.value())
                        .setLogin(user.value())
                        .build();
        var _ = ServiceCalls.read(() -> calls().removeFromGroup(request)); // can be repeated
    }

    /** The names of all groups. */
    public List<String> list() {
        var request = ListGroupsRequest.getDefaultInstance();
        return ServiceCalls.read(() -> calls().listGroups(request)).getGroupsList();
    }

    /** The login names of the users in a group. */
    public List<String> users(GroupName group) {
        var request = ListGroupRequest.newBuilder().setGroup(group.value()).build();
        return ServiceCalls.read(() -> calls().listGroup(request)).getLoginsList();
    }

    private GroupAdministrationGrpc.GroupAdministrationBlockingStub calls() {
        return GroupAdministrationGrpc.newBlockingStub(client.channel())
                .withDeadlineAfter(ServiceCalls.DEADLINE);
    }
}
