package io.culver.node.feature.transfer.grpc;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.Octets;
import io.culver.node.feature.transfer.move.AccountPart;
import io.culver.proto.mailbox.v1.AccountParts;
import io.culver.transfer.grpc.PackedAccount;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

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

    /** Writes an account to a file, as {@code account pack} does. */
    public static void pack(Path file, LongConsumer progress, Consumer<Consumer<AccountPart>> parts)
            throws IOException {
        PackedAccount.writeFile(file, to -> pack(to, progress, parts));
    }

    /** The same to a stream. */
    public static void pack(
            OutputStream to, LongConsumer progress, Consumer<Consumer<AccountPart>> parts)
            throws IOException {
        PackedAccount.write(
                to,
                progress,
                out -> {
                    var batches = new AccountPartBatches(out);
                    parts.accept(batches);
                    batches.flush();
                });
    }
}
