package io.culver.lmtp.grpc;

import io.culver.lmtp.lookup.Owners;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.Undelivered;
import io.culver.proto.IdCodec;
import io.culver.proto.client.CallLimits;
import io.culver.proto.client.Calls;
import io.culver.proto.mailbox.v1.CheckLoginRequest;
import io.culver.proto.mailbox.v1.DirectoryGrpc;
import io.culver.proto.mailbox.v1.ExpandGroupRequest;
import io.culver.proto.mailbox.v1.FindRecipientRequest;
import io.culver.proto.mailbox.v1.HasRoomRequest;
import io.culver.proto.mailbox.v1.QuotasGrpc;
import io.culver.proto.mailbox.v1.SubmissionGrpc;
import io.culver.proto.routing.Nodes;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Optional;

/** The accounts of a mailbox service, for lookups. */
public final class GrpcOwners implements Owners {
    private final Nodes nodes;
    private final Calls calls;

    public GrpcOwners(Nodes nodes, Calls calls) {
        this.nodes = nodes;
        this.calls = calls;
    }

    @Override
    public Optional<Owners.Owner> find(LoginName address, Owners.Purpose purpose) {
        var request =
                FindRecipientRequest.newBuilder()
                        .setAddress(address.value())
                        .setForLookup(true)
                        .setForSending(purpose == Owners.Purpose.SENDING)
                        .setForDelivery(purpose == Owners.Purpose.DELIVERY)
                        .build();
        return RecipientCall.find(nodes, calls, request)
                .map(found ->
                        new Owners.Owner(
                                IdCodec.accountId(found.getAccountId()),
                                found.getSendersList(),
                                found.getIsCatchAll(),
                                found.getIsSuspended()));
    }

    @Override
    public List<String> expand(LoginName address) {
        var request = ExpandGroupRequest.newBuilder().setAddress(address.value()).build();
        return calls.read(() -> directory(address).expandGroup(request)).getAddressesList();
    }

    @Override
    public boolean hasLoginEnded(LoginName user, String client) {
        var request =
                CheckLoginRequest.newBuilder().setUser(user.value()).setClient(client).build();
        try {
            return calls.read(() -> submission(user).checkLogin(request)).getHasEnded();
        } catch (StatusRuntimeException failure) {
            if (failure.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
                throw failure;
            }
            return false; // a node of 0.7, during a rolling upgrade
        }
    }

    private SubmissionGrpc.SubmissionBlockingStub submission(LoginName user) {
        return Calls.within(
                CallLimits.CALL, SubmissionGrpc.newBlockingStub(nodes.ofKey(user.value())));
    }

    private DirectoryGrpc.DirectoryBlockingStub directory(LoginName address) {
        return Calls.within(
                CallLimits.CALL, DirectoryGrpc.newBlockingStub(nodes.ofKey(address.value())));
    }

    @Override
    public boolean hasRoom(AccountId account, long octets) {
        var request =
                HasRoomRequest.newBuilder()
                        .setAccountId(IdCodec.encode(account))
                        .setOctets(octets)
                        .build();
        return calls.read(() -> quotas(account).hasRoom(request)).getHasRoom();
    }

    private QuotasGrpc.QuotasBlockingStub quotas(AccountId account) {
        return Calls.within(CallLimits.CALL, QuotasGrpc.newBlockingStub(nodes.of(account)));
    }

    @Override
    public void note(AccountId account, Undelivered mail) {
        UndeliveredCalls.note(nodes, account, mail);
    }
}
