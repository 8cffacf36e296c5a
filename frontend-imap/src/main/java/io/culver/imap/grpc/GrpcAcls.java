package io.culver.imap.grpc;

import io.culver.model.AccessControlList;
import io.culver.model.MailboxName;
import io.culver.model.Rights;
import io.culver.model.RightsChange;
import io.culver.proto.AclCodec;
import io.culver.proto.client.CallLimits;
import io.culver.proto.client.Calls;
import io.culver.proto.mailbox.v1.AclRequest;
import io.culver.proto.mailbox.v1.FiltersGrpc;
import io.culver.proto.mailbox.v1.MaySendAsRequest;
import io.culver.proto.mailbox.v1.MyRightsRequest;
import io.culver.proto.mailbox.v1.SetAclRequest;
import java.util.Optional;

/** Reads and changes the access control lists of an account's mailboxes. RFC 4314 */
final class GrpcAcls {
    private final AccountCalls account;

    GrpcAcls(AccountCalls account) {
        this.account = account;
    }

    /** The rights of this session's user. */
    Rights rights(MailboxName mailbox) {
        var request =
                MyRightsRequest.newBuilder()
                        .setAccountId(account.id())
                        .setName(account.view().toStored(mailbox).value())
                        .build();
        return AclCodec.rights(
                account.calls().read(() -> account.mailboxes().myRights(request)).getRights());
    }

    AccessControlList of(MailboxName mailbox) {
        var request =
                AclRequest.newBuilder()
                        .setAccountId(account.id())
                        .setName(account.view().toStored(mailbox).value())
                        .build();
        return AclCodec.decode(
                account.calls().read(() -> account.mailboxes().acl(request)).getEntriesList());
    }

    /**
     * Changes the rights of one identifier.
     *
     * @param owner the login name of the account's own user
     */
    Optional<String> set(
            MailboxName mailbox, String owner, String identifier, RightsChange change) {
        var request =
                SetAclRequest.newBuilder()
                        .setAccountId(account.id())
                        .setName(account.view().toStored(mailbox).value())
                        .setIdentifier(identifier)
                        .setOwner(owner);
        AclCodec.encode(change, request);
        Calls calls = account.calls();
        // The response does not say whether anything changed.
        String left =
                calls.change(request, it -> account.mailboxes().setAcl(it.build()), _ -> false)
                        .getLeft();
        return Optional.of(left).filter(it -> !it.isEmpty());
    }

    boolean maySendAs(String address) {
        var request =
                MaySendAsRequest.newBuilder()
                        .setAccountId(account.id())
                        .setAddress(address)
                        .build();
        var filters = FiltersGrpc.newBlockingStub(account.channel());
        return account.calls()
                .read(() -> Calls.within(CallLimits.CALL, filters).maySendAs(request))
                .getIsAllowed();
    }
}
