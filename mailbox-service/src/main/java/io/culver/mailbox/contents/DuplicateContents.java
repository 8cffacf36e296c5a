package io.culver.mailbox.contents;

import io.culver.mailbox.domain.NewMessage;
import io.culver.model.AccountId;
import io.culver.model.AccountUse;
import io.culver.model.ContentRange;
import io.culver.model.EmailId;
import io.culver.model.Flags;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Span;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Gatherers;

/** Stores contents again under new email ids. Those that no message gets are swept. */
public record DuplicateContents(ReadContents reads, AppendMessages appends) {
    /** Contents that are read and written together. */
    private static final int AT_ONCE = 100;

    /** The new id of each content, but of damaged ones: they must not keep the others back. */
    public Map<EmailId, EmailId> of(AccountId account, Collection<NewMessage> messages) {
        Map<EmailId, EmailId> ids = new HashMap<>();
        messages.stream()
                .gather(Gatherers.windowFixed(AT_ONCE))
                .forEach(it -> storeReadable(account, it, ids));
        return ids;
    }

    private void storeReadable(
            AccountId account, List<NewMessage> batch, Map<EmailId, EmailId> ids) {
        Upload upload = appends.beginContent(AccountUse.own(account));
        try {
            List<NewMessage> stored = store(account, batch, upload);
            for (int i = 0; i < batch.size(); i++) {
                ids.put(batch.get(i).email(), stored.get(i).email());
            }
        } catch (MailException failure) {
            upload.discard();
            failure.rethrowUnless(MailError.CORRUPTION, MailError.NO_SUCH_MESSAGE);
            if (batch.size() > 1) {
                batch.forEach(it -> storeReadable(account, List.of(it), ids));
            }
        }
    }

    private List<NewMessage> store(AccountId account, List<NewMessage> batch, Upload upload) {
        List<ContentRange> ranges =
                batch.stream()
                        .map(it -> new ContentRange(it.email(), new Span(0, it.size().octets())))
                        .toList();
        upload.expect(batch.size());
        upload.start(batch.getFirst().size(), Flags.NONE, Optional.empty());
        reads.read(
                account,
                ranges,
                (index, piece, isLast) -> {
                    upload.write(ByteBuffer.wrap(piece.shared()));
                    if (isLast && index + 1 < batch.size()) {
                        upload.start(batch.get(index + 1).size(), Flags.NONE, Optional.empty());
                    }
                });
        return upload.store();
    }
}
