package io.culver.node.admin.earlier.grpc;

import io.culver.accounts.directory.Accounts;
import io.culver.accounts.directory.Groups;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.proto.NameCodec;
import io.culver.proto.mailbox.v1.AddToGroupRequest;
import io.culver.proto.mailbox.v1.AddToGroupResponse;
import io.culver.proto.mailbox.v1.GroupAdministrationGrpc;
import io.culver.proto.mailbox.v1.ListGroupRequest;
import io.culver.proto.mailbox.v1.ListGroupResponse;
import io.culver.proto.mailbox.v1.ListGroupsRequest;
import io.culver.proto.mailbox.v1.ListGroupsResponse;
import io.culver.proto.mailbox.v1.RemoveFromGroupRequest;
import io.culver.proto.mailbox.v1.RemoveFromGroupResponse;
import io.culver.proto.server.Unary;
import io.grpc.stub.StreamObserver;

/** The gRPC service {@code culver.mailbox.v1.GroupAdministration}. */
public final class GroupAdministrationGrpcService
        extends GroupAdministrationGrpc.GroupAdministrationImplBase {
    private final Groups groups;
    private final Accounts accounts;

    public GroupAdministrationGrpcService(Accounts accounts) {
        this.accounts = accounts;
        this.groups = accounts.groups();
    }

    @Override
    public void addToGroup(AddToGroupRequest request, StreamObserver<AddToGroupResponse> response) {
        accounts.setMember(
                NameCodec.groupName(request.getGroup()),
                NameCodec.loginName(request.getLogin()),
                true);
        Unary.answer(response, AddToGroupResponse.getDefaultInstance());
    }

    @Override
    public void removeFromGroup(
            RemoveFromGroupRequest request, StreamObserver<RemoveFromGroupResponse> response) {
        accounts.setMember(
                NameCodec.groupName(request.getGroup()),
                NameCodec.loginName(request.getLogin()),
                false);
        Unary.answer(response, RemoveFromGroupResponse.getDefaultInstance());
    }

    @Override
    public void listGroups(ListGroupsRequest request, StreamObserver<ListGroupsResponse> response) {
        var all = ListGroupsResponse.newBuilder();
        groups.list().stream().map(GroupName::value).forEach(all::addGroups);
        Unary.answer(response, all.build());
    }

    @Override
    public void listGroup(ListGroupRequest request, StreamObserver<ListGroupResponse> response) {
        var all = ListGroupResponse.newBuilder();
        groups.users(NameCodec.groupName(request.getGroup())).stream()
                .map(LoginName::value)
                .forEach(all::addLogins);
        Unary.answer(response, all.build());
    }
}
