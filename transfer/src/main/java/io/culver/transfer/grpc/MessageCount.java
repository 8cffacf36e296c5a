package io.culver.transfer.grpc;

import io.culver.proto.mailbox.v1.AccountParts;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Counts the messages in the parts of an account that is moved, packed or unpacked. */
final class MessageCount implements Consumer<AccountParts> {
    private final LongConsumer progress;
    private long messages;

    MessageCount(LongConsumer progress) {
        this.progress = progress;
    }

    @Override
    public void accept(AccountParts parts) {
        messages += parts.getContentsList().stream().filter(it -> it.getFirstChunk() == 0).count();
        progress.accept(messages);
    }
}
