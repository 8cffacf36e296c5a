package io.culver.standalone.administration;

import io.culver.proto.mailbox.v1.AccountParts;
import java.util.function.Consumer;

/** Counts the messages in the parts of an account that is moved, packed or unpacked. */
public abstract class MessageCount implements Consumer<AccountParts> {
    private long messages;

    @Override
    public final void accept(AccountParts parts) {
        messages += parts.getContentsList().stream().filter(it -> it.getFirstChunk() == 0).count();
        counted(messages);
    }

    /** Receives the number of messages so far. */
    protected abstract void counted(long messages);
}
