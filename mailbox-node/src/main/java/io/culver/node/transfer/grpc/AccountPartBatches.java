package io.culver.node.transfer.grpc;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.Octets;
import io.culver.node.transfer.move.AccountPart;
import io.culver.proto.mailbox.v1.AccountParts;
import java.util.function.Consumer;

/** Sends the parts of an account in their order: small contents together, others by themselves. */
public final class AccountPartBatches implements Consumer<AccountPart> {
    private final Consumer<AccountParts> out;
    private AccountParts.Builder batch = AccountParts.newBuilder();
    private long octets;

    public AccountPartBatches(Consumer<AccountParts> out) {
        this.out = out;
    }

    @Override
    public void accept(AccountPart part) {
        if (!(part instanceof AccountPart.Content content)) {
            flush();
            AccountPartCodec.add(part, batch);
            flush();
            return;
        }
        long size = content.chunks().stream().mapToLong(Octets::size).sum();
        if (octets + size > MailboxLimits.RESPONSE_OCTETS
                || batch.getContentsCount() == MailboxLimits.METAS_PER_READ) {
            flush();
        }
        AccountPartCodec.add(part, batch);
        octets += size;
    }

    /** Sends the contents that wait for others. */
    public void flush() {
        AccountParts message = batch.build();
        if (!message.equals(AccountParts.getDefaultInstance())) {
            out.accept(message);
            batch = AccountParts.newBuilder();
            octets = 0;
        }
    }
}
