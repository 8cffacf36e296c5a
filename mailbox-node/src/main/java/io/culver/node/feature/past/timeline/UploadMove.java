package io.culver.node.feature.past.timeline;

import io.culver.mailbox.domain.NewMessage;
import io.culver.model.EmailId;
import io.culver.model.SpecialUse;
import io.culver.node.feature.past.history.EmailSet;
import java.util.List;
import java.util.Optional;

/**
 * A message that a program has moved by APPEND and EXPUNGE.
 *
 * @param from Trash or Junk, if it was there
 * @param to Trash or Junk, if the upload went there
 */
public record UploadMove(
        NewMessage original, EmailId upload, Optional<SpecialUse> from, Optional<SpecialUse> to) {
    static EmailSet originals(List<UploadMove> moves, Optional<SpecialUse> to) {
        return EmailSet.with(
                moves.stream()
                        .filter(it -> it.to.equals(to))
                        .map(it -> it.original.email())
                        .toList());
    }
}
