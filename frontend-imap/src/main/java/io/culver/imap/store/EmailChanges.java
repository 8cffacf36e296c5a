package io.culver.imap.store;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.EmailId;
import io.culver.model.MailboxId;
import io.culver.model.ThreadId;
import io.culver.model.email.EmailPatch;
import io.culver.model.email.MailboxEdit;
import io.culver.model.email.NewEmail;
import io.culver.model.email.SetError;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The changes of one JMAP call. Each can fail with a {@link SetError}; the first one also if the
 * required state is not the present one. RFC 8620 §5.3
 */
public interface EmailChanges {
    record Added(EmailId id, ThreadId thread) {}

    /** Returns the emails that were refused. */
    @CanIgnoreReturnValue
    Map<EmailId, SetError> set(List<EmailPatch> patches);

    /** Makes all edits or none. Returns the mailbox that it has created. */
    @CanIgnoreReturnValue
    Optional<MailboxId> edit(List<MailboxEdit> edits);

    /** For a retry, the message is written again. */
    Added add(NewEmail email, long size, OctetWriter message);

    boolean hasBegun();

    /** Absent if others have changed the account between these changes. */
    Optional<String> oldState();
}
