package io.culver.mailbox.codec.meta;

import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.EmailId;
import io.culver.model.Sha256;
import java.nio.ByteBuffer;
import java.util.UUID;

/**
 * Computes the blob id of a message: half of a SHA-256 over account and email id, which are unique.
 * So chunks can be found even if a node died before it stored the meta.
 */
public final class ContentBlob {
    private ContentBlob() {}

    public static BlobId of(AccountId account, EmailId email) {
        ByteBuffer id = ByteBuffer.allocate(3 * Long.BYTES);
        id.putLong(account.value().getMostSignificantBits());
        id.putLong(account.value().getLeastSignificantBits());
        id.putLong(email.value());
        ByteBuffer hash = ByteBuffer.wrap(Sha256.create().digest(id.array()));
        return new BlobId(new UUID(hash.getLong(), hash.getLong()));
    }
}
