package io.culver.node.feature.transfer;

import io.culver.model.LoginName;
import io.culver.node.admin.upkeep.ChosenAccounts;
import io.culver.node.feature.transfer.grpc.DamagedMessages;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.api.StoredFiles;
import io.culver.transfer.grpc.AccountMoves;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * The file has password hashes and second factors, hence the right. An interrupted task begins
 * anew.
 */
@Description(
        name = "account pack",
        audit = "pack-account",
        right = Right.SYSTEM,
        task = true,
        atStandby = true,
        text = {
            "Writes an account with its mail, history and settings to a file, from which unpack restores it.",
            "Users can go on working. The file has their mail and passwords."
        })
public record PackAccount(@Argument(label = "NAME", text = ChosenAccounts.NAME) LoginName account)
        implements Operation.WithProgress<TransferTopic, PackAccount.Packed> {
    /**
     * The progress, and with the file the result.
     *
     * @param damaged messages that are damaged or missing; present in the end
     * @param complete whether there are none; present in the end
     */
    public record Packed(
            long messages,
            Optional<StoredFile> file,
            Optional<Long> damaged,
            Optional<Boolean> complete) {
        static Packed soFar(long messages) {
            return new Packed(messages, Optional.empty(), Optional.empty(), Optional.empty());
        }

        static Packed into(StoredFile file, long messages, long damaged) {
            return new Packed(
                    messages, Optional.of(file), Optional.of(damaged), Optional.of(damaged == 0));
        }
    }

    @Override
    public boolean carriesHolds() {
        return true;
    }

    @Override
    public Packed run(Call<TransferTopic> on, Consumer<Packed> progress) {
        var messages = new AtomicLong();
        try (StoredFiles.Writer file =
                on.topic().files().create(on.caller(), account + ".culver", Set.of())) {
            LongConsumer count =
                    it -> {
                        messages.set(it);
                        progress.accept(Packed.soFar(it));
                    };
            var moves = new AccountMoves(OwnService.of(on));
            var damaged = new DamagedMessages();
            if (on.caller().isOperator()) {
                moves.pack(account, Optional.empty(), file, count, damaged);
            } else {
                // Also for officers: what only a hold keeps takes a second pair of eyes.
                moves.packWithinRetention(account, file, count, damaged);
            }
            return Packed.into(file.finish(), messages.get(), damaged.count());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void print(Packed result, Output out) {
        out.line("account %s packed", account);
    }
}
