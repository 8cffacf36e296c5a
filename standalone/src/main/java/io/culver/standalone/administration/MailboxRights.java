package io.culver.standalone.administration;

import io.culver.model.AccessControlList;
import io.culver.model.AclEntry;
import io.culver.model.AclIdentifier;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.OpId;
import io.culver.model.Rights;
import io.culver.model.RightsChange;
import io.culver.proto.AclCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.AclRequest;
import io.culver.proto.mailbox.v1.MailboxesGrpc;
import io.culver.proto.mailbox.v1.SetAclRequest;
import java.util.UUID;
import java.util.random.RandomGenerator;

/** Reads and changes the rights of other users on mailboxes. RFC 4314 */
public final class MailboxRights {
    private final AdministrationClient client;
    private final RandomGenerator random;

    public MailboxRights(AdministrationClient client, RandomGenerator random) {
        this.client = client;
        this.random = random;
    }

    /**
     * The rights of others on a mailbox of this user.
     *
     * @throws MailException NO_SUCH_MAILBOX
     */
    public AccessControlList of(LoginName owner, MailboxName mailbox) {
        var request =
                AclRequest.newBuilder()
                        .setAccountId(IdCodec.encode(client.findAccount(owner)))
                        .setName(mailbox.value())
                        .build();
        return AclCodec.decode(ServiceCalls.read(() -> mailboxes().acl(request)).getEntriesList());
    }

    /**
     * Replaces the rights of an identifier.
     *
     * @param identifier a login name, {@code anyone} or {@code $group}, with a dash before it for
     *     negative rights
     * @throws MailException NO_SUCH_MAILBOX, NO_SUCH_ACCOUNT, LIMIT; CANNOT for the owner
     */
    public void set(LoginName owner, MailboxName mailbox, String identifier, Rights rights) {
        boolean isNegative = identifier.startsWith(AclEntry.NEGATIVE);
        String user = identifier.substring(isNegative ? 1 : 0);
        boolean isUser =
                !user.equals(AclIdentifier.ANYONE) && GroupName.of(new LoginName(user)).isEmpty();
        if (isUser && !rights.isEmpty()) {
            var _ = client.findAccount(new LoginName(user)); // SETACL accepts any name
        }
        var request =
                SetAclRequest.newBuilder()
                        .setAccountId(IdCodec.encode(client.findAccount(owner)))
                        .setOpId(
                                IdCodec.encode(
                                        new OpId(new UUID(random.nextLong(), random.nextLong()))))
                        .setName(mailbox.value())
                        .setIdentifier(identifier)
                        .setOwner(owner.value());
        AclCodec.encode(new RightsChange.Replace(rights), request);
        var _ = ServiceCalls.change(() -> mailboxes().setAcl(request.build()));
    }

    private MailboxesGrpc.MailboxesBlockingStub mailboxes() {
        return MailboxesGrpc.newBlockingStub(client.channel())
                .withDeadlineAfter(ServiceCalls.DEADLINE);
    }
}
