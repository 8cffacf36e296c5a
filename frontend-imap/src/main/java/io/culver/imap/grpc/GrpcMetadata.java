package io.culver.imap.grpc;

import io.culver.model.AnnotationName;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.NameForm;
import io.culver.model.Octets;
import io.culver.proto.AnnotationCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.client.Calls;
import io.culver.proto.mailbox.v1.MetadataRequest;
import io.culver.proto.mailbox.v1.MetadataResponse;
import io.culver.proto.mailbox.v1.SetMetadataRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Reads and sets the annotations of an account and its mailboxes. RFC 5464 */
final class GrpcMetadata {
    private final AccountCalls account;

    GrpcMetadata(AccountCalls account) {
        this.account = account;
    }

    Map<AnnotationName, Octets> of(Optional<MailboxName> mailbox) {
        var request =
                MetadataRequest.newBuilder()
                        .setMailbox(AnnotationCodec.encode(mailbox.map(account.view()::toStored)));
        return read(request).getAnnotatedList().stream()
                .findFirst()
                .<Map<AnnotationName, Octets>>map(
                        it -> AnnotationCodec.decode(it.getAnnotationsList()))
                .orElse(Map.of());
    }

    Optional<NameForm> nameForm() {
        var request =
                MetadataRequest.newBuilder()
                        .setAccountId(account.id())
                        .setMailbox("")
                        .setOnly(NameForm.ANNOTATION.value())
                        .build();
        MetadataResponse response =
                account.calls().read(() -> account.mailboxes().metadata(request));
        return response.getAnnotatedList().stream()
                .findFirst()
                .flatMap(it -> NameForm.in(AnnotationCodec.decode(it.getAnnotationsList())));
    }

    Map<MailboxId, Map<AnnotationName, Octets>> ofMailboxes() {
        Map<MailboxId, Map<AnnotationName, Octets>> all = new HashMap<>();
        for (var it : read(MetadataRequest.newBuilder()).getAnnotatedList()) {
            MailboxId mailbox = account.view().toShown(NumberCodec.mailboxId(it.getMailboxId()));
            all.put(mailbox, AnnotationCodec.decode(it.getAnnotationsList()));
        }
        return all;
    }

    private MetadataResponse read(MetadataRequest.Builder which) {
        MetadataRequest request = which.setAccountId(account.id()).build();
        return account.calls().read(() -> account.mailboxes().metadata(request));
    }

    void set(Optional<MailboxName> mailbox, Map<AnnotationName, Optional<Octets>> values) {
        var request =
                SetMetadataRequest.newBuilder()
                        .setAccountId(account.id())
                        .setMailbox(AnnotationCodec.encode(mailbox.map(account.view()::toStored)))
                        .addAllAnnotations(AnnotationCodec.encodeChanges(values));
        Calls calls = account.calls();
        // The response does not say whether anything changed.
        calls.change(request, it -> account.mailboxes().setMetadata(it.build()), _ -> false);
    }
}
