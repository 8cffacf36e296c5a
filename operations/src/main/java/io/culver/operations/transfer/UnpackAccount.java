package io.culver.operations.transfer;

import io.culver.accounts.store.AccountDirectory;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.operations.api.Argument;
import io.culver.operations.api.Audit;
import io.culver.operations.api.Description;
import io.culver.operations.api.Operation;
import io.culver.operations.api.Output;
import io.culver.operations.api.Right;
import io.culver.operations.api.Services;
import io.culver.operations.api.StoredFile;
import io.culver.operations.api.StoredFiles;
import io.culver.operations.task.Continuation;
import io.culver.transfer.grpc.AccountMoves;
import io.culver.transfer.grpc.PackedAccount;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Adds the account whole or not at all. Fails with {@code ALREADY_EXISTS}. */
@Description(
        name = "account unpack",
        right = Right.SYSTEM,
        task = true,
        text = {
            "Restores an account from a file that pack has written, here or elsewhere.",
            "Fails if the account exists, or another one has one of its names. Mail programs load its mail anew."
        })
public record UnpackAccount(
        @Argument(text = "The file to read.") StoredFile file,
        @Argument(option = "--replace", text = AccountMoves.Terms.REPLACE) boolean replace,
        @Argument(option = "--keep-rights", text = AccountMoves.Terms.KEEP_RIGHTS)
                boolean keepRights)
        implements Operation<UnpackAccount.Unpacked> {
    /** The progress and the result, which names the rights that were dropped. */
    public record Unpacked(LoginName account, long messages, List<String> dropped) {}

    /** The resume point: if the account exists from now on, this task has added it. */
    public record WasAbsent() {}

    @Override
    public Audit audit() {
        return Audit.of("unpack-account");
    }

    @Override
    public Unpacked run(Services on) {
        return run(on, _ -> {});
    }

    @Override
    public Unpacked run(Services on, Consumer<Unpacked> progress) {
        StoredFiles files = on.get(StoredFiles.class);
        String name = files.describe(file).name();
        Continuation task = Continuation.of(on);
        try (InputStream beginning = files.open(file)) {
            PackedAccount.Owner owner = PackedAccount.owner(beginning, name);
            var latest =
                    new AtomicReference<>(
                            task.lastProgress(Unpacked.class)
                                    .orElse(new Unpacked(owner.login(), 0, List.of())));
            if (on.get(AccountDirectory.class)
                    .find(owner.login())
                    .filter(it -> it.account().equals(owner.id()))
                    .isEmpty()) {
                task.keep(new WasAbsent());
            } else if (task.kept(WasAbsent.class).isPresent()) {
                return latest.get();
            }
            List<String> dropped =
                    new AccountMoves(OwnService.of(on))
                            .unpack(
                                    () -> files.open(file),
                                    name,
                                    new AccountMoves.Terms(replace, keepRights),
                                    it ->
                                            progress.accept(
                                                    latest.updateAndGet(_ ->
                                                            new Unpacked(
                                                                    owner.login(),
                                                                    it,
                                                                    List.of()))));
            return new Unpacked(owner.login(), latest.get().messages(), dropped);
        } catch (IOException _) {
            throw new MailException(MailError.CORRUPTION, name + " is damaged");
        }
    }

    @Override
    public void print(Unpacked result, Output out) {
        result.dropped().forEach(it -> out.line("dropped: %s", it));
        out.line("account %s restored", result.account());
    }
}
