package io.culver.node.feature.transfer;

import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Continuation;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.api.StoredFiles;
import io.culver.transfer.grpc.AccountMoves;
import io.culver.transfer.grpc.PackedAccount;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Adds the account whole or not at all. Fails with {@code ALREADY_EXISTS}. */
@Description(
        name = "account unpack",
        audit = "unpack-account",
        right = Right.SYSTEM,
        task = true,
        text = {
            "Restores an account from a file that pack has written, here or elsewhere.",
            "Fails if the account exists, or another one has one of its names. Mail clients load its mail anew.",
            "If it is interrupted, repeat it: a deleted account that it has begun to replace cannot be undeleted."
        })
public record UnpackAccount(
        @Argument(text = "The file to read.") StoredFile file,
        @Argument(option = "--replace", text = AccountMoves.Terms.REPLACE) boolean replace,
        @Argument(option = "--keep-rights", text = AccountMoves.Terms.KEEP_RIGHTS)
                boolean keepRights,
        @Argument(option = "--take-credentials", text = AccountMoves.Later.TAKE_HELP)
                boolean takeCredentials,
        @Argument(option = "--as-packed", text = AccountMoves.Later.IGNORE_HELP) boolean asPacked)
        implements Operation.WithProgress<TransferTopic, UnpackAccount.Unpacked> {
    public UnpackAccount(StoredFile file, boolean replace, boolean keepRights) {
        this(file, replace, keepRights, false, false);
    }

    /**
     * The progress and the result, which names what was dropped, and what was taken over from the
     * deleted copy.
     */
    public record Unpacked(
            LoginName account, long messages, List<String> dropped, List<String> takenOver) {}

    /** The resume point: if the account exists from now on, this task has added it. */
    public record WasAbsent() {}

    @Override
    public boolean deletesForGood() {
        return replace;
    }

    @Override
    public boolean carriesHolds() {
        return true;
    }

    @Override
    public Unpacked run(Call<TransferTopic> on, Consumer<Unpacked> progress) {
        StoredFiles files = on.topic().files();
        String name = files.describe(file).name();
        Continuation task = on.task();
        try (InputStream beginning = files.open(file)) {
            PackedAccount.Owner owner = PackedAccount.owner(beginning, name);
            var latest =
                    new AtomicReference<>(
                            task.lastProgress(Unpacked.class)
                                    .orElse(new Unpacked(owner.login(), 0, List.of(), List.of())));
            if (on.directory()
                    .find(owner.login())
                    .filter(it -> it.account().equals(owner.id()))
                    .isEmpty()) {
                task.keep(new WasAbsent());
            } else if (task.kept(WasAbsent.class).isPresent()) {
                return latest.get();
            }
            LongConsumer report =
                    messages -> {
                        var unpacked = new Unpacked(owner.login(), messages, List.of(), List.of());
                        latest.set(unpacked);
                        progress.accept(unpacked);
                    };
            var terms = new AccountMoves.Terms(replace, keepRights, on.caller().isOperator());
            AccountMoves.Unpacked done =
                    new AccountMoves(OwnService.of(on))
                            .unpack(
                                    () -> files.open(file),
                                    name,
                                    terms,
                                    AccountMoves.Later.of(takeCredentials, asPacked),
                                    report);
            return new Unpacked(
                    owner.login(), latest.get().messages(), done.dropped(), done.takenOver());
        } catch (IOException _) {
            throw new MailException(MailError.CORRUPTION, name + " is damaged");
        }
    }

    @Override
    public void print(Unpacked result, Output out) {
        result.dropped().forEach(it -> out.line("dropped: %s", it));
        result.takenOver().forEach(it -> out.line("since the pack: %s", it));
        out.line("account %s restored", result.account());
    }
}
