package io.culver.imap.extension.metadata;

import io.culver.imap.protocol.ListReturnOption;
import io.culver.imap.wire.ArgumentReader;
import io.culver.model.AnnotationName;
import io.culver.model.MailboxId;
import io.culver.model.Octets;
import java.util.Map;
import java.util.Optional;

/**
 * {@code return-option =/ "METADATA" SP entries}: LIST returns annotations. One call to the store
 * reads the annotations of all mailboxes. RFC 9590
 */
final class MetadataReturnOption implements ListReturnOption {

    @Override
    public String name() {
        return "METADATA";
    }

    @Override
    public Wanted parse(ArgumentReader in) {
        MetadataEntries entries = MetadataEntries.read(in.space());
        return (state, _) -> {
            Map<MailboxId, Map<AnnotationName, Octets>> all = state.account().metadataOfMailboxes();
            return (mailbox, out) ->
                    out.send(
                            new MetadataResponse(
                                    Optional.of(mailbox.name()),
                                    entries.valuesIn(
                                            mailbox.id()
                                                    .flatMap(id -> Optional.ofNullable(all.get(id)))
                                                    .orElse(Map.of()))));
        };
    }
}
