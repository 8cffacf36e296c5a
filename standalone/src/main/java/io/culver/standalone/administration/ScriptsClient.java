package io.culver.standalone.administration;

import com.google.protobuf.ByteString;
import io.culver.model.AnnotationName;
import io.culver.model.LoginName;
import io.culver.model.Octets;
import io.culver.model.OpId;
import io.culver.model.sieve.UserScripts;
import io.culver.proto.AnnotationCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.MailboxesGrpc;
import io.culver.proto.mailbox.v1.MetadataRequest;
import io.culver.proto.mailbox.v1.SetMetadataRequest;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.random.RandomGenerator;

/** Reads and changes the Sieve scripts of an account. */
public final class ScriptsClient {
    private final AdministrationClient client;
    private final RandomGenerator random;
    private final ByteString account;

    /**
     * @throws io.culver.model.MailException NO_SUCH_ACCOUNT
     */
    public ScriptsClient(AdministrationClient client, RandomGenerator random, LoginName login) {
        this.client = client;
        this.random = random;
        this.account = IdCodec.encode(client.findAccount(login));
    }

    public UserScripts scripts() {
        var request = MetadataRequest.newBuilder().setAccountId(account).setMailbox("").build();
        return ServiceCalls.read(() -> mailboxes().metadata(request)).getAnnotatedList().stream()
                .findFirst()
                .map(it -> UserScripts.of(AnnotationCodec.decode(it.getAnnotationsList())))
                .orElseGet(() -> UserScripts.of(Map.of()));
    }

    /** Makes a change that {@link UserScripts} returned. */
    public void change(Map<AnnotationName, Optional<Octets>> annotations) {
        var op = new OpId(new UUID(random.nextLong(), random.nextLong()));
        var request =
                SetMetadataRequest.newBuilder()
                        .setAccountId(account)
                        .setOpId(IdCodec.encode(op))
                        .addAllAnnotations(AnnotationCodec.encodeChanges(annotations))
                        .build();
        var _ = ServiceCalls.change(() -> mailboxes().setMetadata(request));
    }

    private MailboxesGrpc.MailboxesBlockingStub mailboxes() {
        return MailboxesGrpc.newBlockingStub(client.channel())
                .withDeadlineAfter(ServiceCalls.DEADLINE);
    }
}
