package io.culver.node.admin.encryption;

import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.store.Encryption;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Release;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;

/** Finds the accounts whose keys {@code encryption recover-key} must read out of a backup. */
@Description(
        name = "encryption lost-keys",
        audit = "list-lost-keys",
        right = Right.SYSTEM,
        needs = Release.V0_8,
        reads = true,
        reportsProgress = true,
        isForConsole = true,
        text = "Returns the accounts that lack their data keys.")
public record ListLostKeys(
        @Argument(text = "A name or an id. Then only that account is returned, whatever its key.")
                Optional<String> only)
        implements Operation.WithProgress<EncryptionTopic, ListLostKeys.Lost> {

    private static final Pattern ID =
            Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /** Far below the size of a message of gRPC. */
    private static final int REPORTED_AT_ONCE = 1_000;

    /** The progress, or the result. Each account is reported once. */
    public record Lost(List<AccountNote> accounts) {}

    /** The record of a deleted account that no legal hold keeps. */
    static Optional<Deletion> deletionOf(Call<EncryptionTopic> on, AccountId account) {
        return on.directory().findDeletion(account).filter(_ -> !on.topic().isHeld(account));
    }

    static boolean isForGood(Deletion deletion) {
        return deletion.isErased() || deletion.isGivenUp();
    }

    private static Optional<AccountNote> ifLost(Call<EncryptionTopic> on, DirectoryEntry entry) {
        boolean isWanted =
                on.topic().layer().recovery().isLost(entry.account())
                        && deletionOf(on, entry.account())
                                .filter(ListLostKeys::isForGood)
                                .isEmpty();
        return Optional.of(AccountNote.of(entry, "")).filter(_ -> isWanted);
    }

    @Override
    public Lost run(Call<EncryptionTopic> on, Consumer<Lost> progress) {
        EncryptionTopic topic = EncryptionTopic.ofOperator(on);
        var _ = topic.requireChain();
        if (only.isPresent()) {
            return new Lost(named(on, only.get()));
        }
        if (topic.layer().recovery().isLost(Encryption.INSTALLATION)) {
            progress.accept(new Lost(List.of(AccountNote.of(Encryption.INSTALLATION, ""))));
        }
        topic.walks().accounts(it -> ifLost(on, it), batch -> report(batch, progress));
        return new Lost(List.of());
    }

    private static void report(List<Optional<AccountNote>> batch, Consumer<Lost> progress) {
        batch.stream()
                .flatMap(Optional::stream)
                .gather(Gatherers.windowFixed(REPORTED_AT_ONCE))
                .forEach(it -> progress.accept(new Lost(it)));
        progress.accept(new Lost(List.of()));
    }

    /** The account that has the name, or else the deleted ones that had it. */
    private static List<AccountNote> named(Call<EncryptionTopic> on, String text) {
        if (ID.matcher(text).matches()) {
            return List.of(AccountNote.of(new AccountId(UUID.fromString(text)), ""));
        }
        var names = new LoginName(text).spellings();
        List<DirectoryEntry> found =
                names.stream().flatMap(it -> on.directory().find(it).stream()).limit(1).toList();
        if (found.isEmpty()) {
            found = on.directory().findDeletions(names).stream().map(Deletion::entry).toList();
        }
        if (found.isEmpty()) {
            throw new MailException(MailError.NO_SUCH_ACCOUNT, "there is no account " + text);
        }
        return found.stream().map(it -> AccountNote.of(it, "")).toList();
    }

    @Override
    public void print(Lost result, Output out) {}
}
