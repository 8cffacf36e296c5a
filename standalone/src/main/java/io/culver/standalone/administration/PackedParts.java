package io.culver.standalone.administration;

import io.culver.node.feature.transfer.grpc.AccountPartBatches;
import io.culver.node.feature.transfer.move.AccountPart;
import io.culver.transfer.grpc.PackedAccount;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Packs an account that this process reads from a store. */
public final class PackedParts {
    private PackedParts() {}

    /**
     * Writes the file as {@link PackedAccount#writeFile} does.
     *
     * @param progress gets the number of messages so far
     */
    public static void write(
            Path file, Consumer<Consumer<AccountPart>> account, LongConsumer progress)
            throws IOException {
        PackedAccount.writeFile(
                file,
                to ->
                        PackedAccount.write(
                                to,
                                progress,
                                out -> {
                                    var batches = new AccountPartBatches(out);
                                    account.accept(batches);
                                    batches.flush();
                                }));
    }
}
