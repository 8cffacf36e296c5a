package io.culver.lmtp.grpc;

import io.culver.lmtp.lookup.Owners;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Undelivered;
import io.culver.proto.IdCodec;
import io.culver.proto.client.CallLimits;
import io.culver.proto.client.Calls;
import io.culver.proto.mailbox.v1.DirectoryGrpc;
import io.culver.proto.mailbox.v1.ExpandGroupRequest;
import io.culver.proto.mailbox.v1.FindRecipientRequest;
import io.culver.proto.mailbox.v1.FindRecipientResponse;
import io.culver.proto.mailbox.v1.HasRoomRequest;
import io.culver.proto.mailbox.v1.QuotasGrpc;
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
        try {
            FindRecipientResponse found =
                    calls.read(() -> directory(address).findRecipient(request));
            return Optional.of(
                    new Owners.Owner(
                            IdCodec.accountId(found.getAccountId()),
                            senders(found),
                            found.getIsCatchAll(),
                            found.getIsSuspended()));
        } catch (MailException refusal) {
            if (refusal.error() == MailError.NO_SUCH_ACCOUNT) {
                return Optional.empty();
            }
            throw refusal;
        }
    }

    /** Nodes up to version 0.4 name only the account's own user. */
    private static List<String> senders(FindRecipientResponse found) {
        return found.getSendersCount() > 0 || found.getUser().isEmpty()
                ? found.getSendersList()
                : List.of(found.getUser());
    }

    /** No group gets an address while a node up to version 0.4 runs. */
    @Override
    public List<String> expand(LoginName address) {
        var request = ExpandGroupRequest.newBuilder().setAddress(address.value()).build();
        try {
            return calls.read(() -> directory(address).expandGroup(request)).getAddressesList();
        } catch (StatusRuntimeException failure) {
            if (failure.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
                return List.of();
            }
            throw failure;
        }
    }

    private DirectoryGrpc.DirectoryBlockingStub directory(LoginName address) {
        return Calls.within(
                CallLimits.CALL, DirectoryGrpc.newBlockingStub(nodes.ofKey(address.value())));
    }

    /** With a node up to version 0.2, only the delivery finds that an account is full. */
    @Override
    public boolean hasRoom(AccountId account, long octets) {
        var request =
                HasRoomRequest.newBuilder()
                        .setAccountId(IdCodec.encode(account))
                        .setOctets(octets)
                        .build();
        try {
            return calls.read(() -> quotas(account).hasRoom(request)).getHasRoom();
        } catch (StatusRuntimeException failure) {
            if (failure.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
                return true;
            }
            throw failure;
        }
    }

    private QuotasGrpc.QuotasBlockingStub quotas(AccountId account) {
        return Calls.within(CallLimits.CALL, QuotasGrpc.newBlockingStub(nodes.of(account)));
    }

    @Override
    public void note(AccountId account, Undelivered mail) {
        UndeliveredCalls.note(nodes, account, mail);
    }
}
