package io.culver.standalone.administration;

import io.culver.mailbox.operation.AddToGroup;
import io.culver.mailbox.operation.ChangeAlias;
import io.culver.mailbox.operation.DisableAccount;
import io.culver.mailbox.operation.EnableAccount;
import io.culver.mailbox.operation.EndSessions;
import io.culver.mailbox.operation.ListGroups;
import io.culver.mailbox.operation.RemoveFromGroup;
import io.culver.mailbox.operation.RenameAccount;
import io.culver.mailbox.operation.RestoreMailboxes;
import io.culver.mailbox.operation.UndeleteAccount;
import io.culver.mailbox.operation.UndeleteMessages;
import io.culver.mailbox.operation.api.Operation;
import io.culver.model.MailboxName;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.AddAliasRequest;
import io.culver.proto.mailbox.v1.AddToGroupRequest;
import io.culver.proto.mailbox.v1.AdministrationGrpc;
import io.culver.proto.mailbox.v1.DisableAccountRequest;
import io.culver.proto.mailbox.v1.EnableAccountRequest;
import io.culver.proto.mailbox.v1.EndSessionsRequest;
import io.culver.proto.mailbox.v1.GroupAdministrationGrpc;
import io.culver.proto.mailbox.v1.ListGroupRequest;
import io.culver.proto.mailbox.v1.ListGroupsRequest;
import io.culver.proto.mailbox.v1.RemoveAliasRequest;
import io.culver.proto.mailbox.v1.RemoveFromGroupRequest;
import io.culver.proto.mailbox.v1.RenameAccountRequest;
import io.culver.proto.mailbox.v1.RestoreMailboxesRequest;
import io.culver.proto.mailbox.v1.SessionAdministrationGrpc;
import io.culver.proto.mailbox.v1.UndeleteAccountRequest;
import io.culver.proto.mailbox.v1.UndeleteMessagesRequest;
import io.grpc.Channel;
import io.grpc.Status;
import java.time.Duration;

/**
 * Runs operations at servers of 2f6b57b and 6afb5745, which have a method for each instead of
 * {@code Operations.Run}. New operations need nothing here.
 */
final class EarlierCalls {
    private final Channel channel;
    private final Duration deadline;

    EarlierCalls(Channel channel, Duration deadline) {
        this.channel = channel;
        this.deadline = deadline;
    }

    /** Returns the result. Fails with {@code UNIMPLEMENTED} if the server has no such method. */
    Record run(Operation<?> operation) {
        return switch (operation) {
            case AddToGroup it -> addToGroup(it);
            case ChangeAlias it -> it.remove() ? removeAlias(it) : addAlias(it);
            case DisableAccount it -> disable(it);
            case EnableAccount it -> enable(it);
            case EndSessions it -> endSessions(it);
            case ListGroups it -> listGroups(it);
            case RemoveFromGroup it -> removeFromGroup(it);
            case RenameAccount it -> rename(it);
            case RestoreMailboxes it -> restore(it);
            case UndeleteAccount it -> undelete(it);
            case UndeleteMessages it -> undelete(it);
            default -> throw Status.UNIMPLEMENTED.asRuntimeException();
        };
    }

    private Record disable(DisableAccount it) {
        var request = DisableAccountRequest.newBuilder().setLogin(it.account().value());
        var _ = accounts().disableAccount(request.build());
        return new Operation.Done();
    }

    private Record enable(EnableAccount it) {
        var request = EnableAccountRequest.newBuilder().setLogin(it.account().value());
        var _ = accounts().enableAccount(request.build());
        return new Operation.Done();
    }

    private Record undelete(UndeleteAccount it) {
        var request = UndeleteAccountRequest.newBuilder().setLogin(it.account().value());
        var _ = accounts().undeleteAccount(request.build());
        return new Operation.Done();
    }

    private Record rename(RenameAccount it) {
        var request = RenameAccountRequest.newBuilder().setLogin(it.account().value());
        request.setNewLogin(it.newName().value()).setKeepAsAlias(it.keep());
        var _ = accounts().renameAccount(request.build());
        return new Operation.Done();
    }

    private Record addAlias(ChangeAlias it) {
        var request = AddAliasRequest.newBuilder().setLogin(it.account().value());
        var _ = accounts().addAlias(request.setAlias(it.alias().value()).build());
        return new Operation.Done();
    }

    private Record removeAlias(ChangeAlias it) {
        var request = RemoveAliasRequest.newBuilder().setLogin(it.account().value());
        var _ = accounts().removeAlias(request.setAlias(it.alias().value()).build());
        return new Operation.Done();
    }

    private Record addToGroup(AddToGroup it) {
        var request = AddToGroupRequest.newBuilder().setGroup(it.group().value());
        var _ = groups().addToGroup(request.setLogin(it.user().value()).build());
        return new Operation.Done();
    }

    private Record removeFromGroup(RemoveFromGroup it) {
        var request = RemoveFromGroupRequest.newBuilder().setGroup(it.group().value());
        var _ = groups().removeFromGroup(request.setLogin(it.user().value()).build());
        return new Operation.Done();
    }

    private Record listGroups(ListGroups it) {
        if (it.group().isEmpty()) {
            var request = ListGroupsRequest.getDefaultInstance();
            return new ListGroups.Names(groups().listGroups(request).getGroupsList());
        }
        var request = ListGroupRequest.newBuilder().setGroup(it.group().get().value());
        return new ListGroups.Names(groups().listGroup(request.build()).getLoginsList());
    }

    private Record endSessions(EndSessions it) {
        return it.ofAccountOrSession(
                login -> end(EndSessionsRequest.newBuilder().setLogin(login.value()).build()),
                id -> end(EndSessionsRequest.newBuilder().setSession(id).build()));
    }

    private EndSessions.Ended end(EndSessionsRequest request) {
        var calls = SessionAdministrationGrpc.newBlockingStub(channel).withDeadlineAfter(deadline);
        var ended = ServiceCalls.change(() -> calls.endSessions(request));
        return new EndSessions.Ended(ended.getEnded(), ended.getSilentFrontEnds());
    }

    private Record restore(RestoreMailboxes it) {
        var request = RestoreMailboxesRequest.newBuilder().setLogin(it.account().value());
        request.setMilliseconds(it.at().toEpochMilli()).setInto(it.into().value());
        it.mailbox().map(MailboxName::value).ifPresent(request::setMailbox);
        return new RestoreMailboxes.Restored(
                accounts().restoreMailboxes(request.build()).getRestoredList().stream()
                        .map(made ->
                                new RestoreMailboxes.NewMailbox(
                                        new MailboxName(made.getMailbox()), made.getMessages()))
                        .toList());
    }

    private Record undelete(UndeleteMessages it) {
        var request = UndeleteMessagesRequest.newBuilder().setLogin(it.account().value());
        request.setInto(it.into().value());
        it.mailbox().map(MailboxName::value).ifPresent(request::setMailbox);
        it.since().ifPresent(time -> request.setSince(time.toEpochMilli()));
        it.messageId().ifPresent(request::setMessageId);
        it.emailId().ifPresent(id -> request.setEmailId(id.value()));
        return new UndeleteMessages.Undeleted(
                accounts().undeleteMessages(request.build()).getMessages());
    }

    private AdministrationGrpc.AdministrationBlockingStub accounts() {
        return AdministrationGrpc.newBlockingStub(channel).withDeadlineAfter(deadline);
    }

    private GroupAdministrationGrpc.GroupAdministrationBlockingStub groups() {
        return GroupAdministrationGrpc.newBlockingStub(channel).withDeadlineAfter(deadline);
    }
}
