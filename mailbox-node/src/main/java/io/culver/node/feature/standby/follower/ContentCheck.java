package io.culver.node.feature.standby.follower;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.codec.meta.ContentBlob;
import io.culver.mailbox.ingest.ChunkFormat;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailException;
import io.culver.model.MessageMeta;
import io.culver.model.Sha256;
import io.culver.node.feature.transfer.move.AccountPart;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;

/** Checks the chunks of one content as they arrive. */
public final class ContentCheck {
    private final EmailId email;
    private final MessageMeta meta;
    private final MessageDigest digest = Sha256.create();
    private int next;
    private boolean isSound;

    /** A meta that names the blob of another content would overwrite that one. */
    public ContentCheck(AccountId account, AccountPart.Content first) {
        email = first.email();
        meta = first.meta().decode();
        isSound =
                meta.blob().equals(ContentBlob.of(account, email))
                        && meta.size().octets() <= MailboxLimits.MESSAGE_SIZE.octets();
    }

    public MessageMeta meta() {
        return meta;
    }

    /**
     * The octets of the next chunk. Absent if the content is damaged; for the last chunk, also if
     * its SHA-256 is wrong.
     */
    public Optional<byte[]> take(AccountPart.Content piece) {
        isSound &=
                piece.email().equals(email)
                        && piece.first() == next
                        && piece.chunks().size() == 1
                        && next < Blob.of(meta).chunks();
        if (!isSound) {
            return Optional.empty();
        }
        try {
            byte[] plain = ChunkFormat.decode(meta.blob(), next++, piece.chunks().getFirst());
            digest.update(plain);
            isSound = !isWhole() || HexFormat.of().formatHex(digest.digest()).equals(meta.sha256());
            return isSound ? Optional.of(plain) : Optional.empty();
        } catch (MailException _) {
            isSound = false;
            return Optional.empty();
        }
    }

    public boolean isWhole() {
        return isSound && next == Blob.of(meta).chunks();
    }
}
