package io.culver.standalone.administration;

import io.culver.model.AnnotationName;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.Octets;
import io.culver.model.OpId;
import io.culver.model.SpecialUse;
import io.culver.proto.AnnotationCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.MailboxesGrpc;
import io.culver.proto.mailbox.v1.SetMetadataRequest;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.random.RandomGenerator;

/** Sets what mailboxes and accounts are for, by annotations. RFC 6154 §4, RFC 5464 */
public final class MailboxUses {
    private static final Octets YES = Octets.wrap("yes".getBytes(StandardCharsets.US_ASCII));

    private final AdministrationClient client;
    private final RandomGenerator random;

    public MailboxUses(AdministrationClient client, RandomGenerator random) {
        this.client = client;
        this.random = random;
    }

    /**
     * Gives a special use to this mailbox, and takes it from the one that had it.
     *
     * @throws MailException NO_SUCH_MAILBOX, USE_REFUSED
     */
    public void set(LoginName login, MailboxName mailbox, SpecialUse use) {
        Octets value = Octets.wrap(use.attribute().getBytes(StandardCharsets.US_ASCII));
        set(login, mailbox.value(), AnnotationName.SPECIAL_USE, Optional.of(value));
    }

    /** Sets whether each user of a mailbox has a \Seen of their own. Can be repeated. */
    public void setOwnSeen(LoginName login, MailboxName mailbox, boolean isOwn) {
        Octets value = Octets.wrap((isOwn ? "false" : "true").getBytes(StandardCharsets.US_ASCII));
        set(login, mailbox.value(), AnnotationName.SHARED_SEEN, Optional.of(value));
    }

    /** Sets whether an account belongs to no user. Can be repeated. */
    public void setSharedAccount(LoginName login, boolean isShared) {
        Optional<Octets> value = isShared ? Optional.of(YES) : Optional.empty();
        set(login, "", AnnotationName.SHARED_ACCOUNT, value);
    }

    private void set(LoginName login, String mailbox, AnnotationName name, Optional<Octets> value) {
        var request =
                SetMetadataRequest.newBuilder()
                        .setAccountId(IdCodec.encode(client.findAccount(login)))
                        .setOpId(
                                IdCodec.encode(
                                        new OpId(new UUID(random.nextLong(), random.nextLong()))))
                        .setMailbox(mailbox)
                        .addAllAnnotations(AnnotationCodec.encodeChanges(Map.of(name, value)))
                        .build();
        var _ =
                ServiceCalls.change(() ->
                        MailboxesGrpc.newBlockingStub(client.channel())
                                .withDeadlineAfter(ServiceCalls.DEADLINE)
                                .setMetadata(request));
    }
}
