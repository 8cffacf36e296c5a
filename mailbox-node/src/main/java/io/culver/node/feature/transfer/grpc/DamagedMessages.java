package io.culver.node.feature.transfer.grpc;

import io.culver.mailbox.store.ChunkChecksum;
import io.culver.model.BlobId;
import io.culver.model.EmailId;
import io.culver.node.feature.transfer.move.AccountPart;
import io.culver.proto.mailbox.v1.AccountParts;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Counts the messages of an account that arrive with wrong checksums, or were too damaged to be
 * read.
 */
public final class DamagedMessages implements Consumer<AccountParts> {
    private final Set<EmailId> damaged = new HashSet<>();
    private int dropped;

    @Override
    public void accept(AccountParts parts) {
        AccountPartCodec.decode(
                AccountParts.newBuilder()
                        .addAllContents(parts.getContentsList())
                        .setDropped(parts.getDropped())
                        .build(),
                part -> {
                    if (part instanceof AccountPart.Content it && !isSound(it)) {
                        damaged.add(it.email());
                    } else if (part.equals(AccountPart.Dropped.DAMAGED_MESSAGE)) {
                        dropped++;
                    }
                });
    }

    private static boolean isSound(AccountPart.Content content) {
        BlobId blob = content.meta().blob().id();
        for (int i = 0; i < content.chunks().size(); i++) {
            if (!ChunkChecksum.isRight(
                    blob, content.first() + i, content.chunks().get(i).shared())) {
                return false;
            }
        }
        return true;
    }

    public int count() {
        return damaged.size() + dropped;
    }
}
