package io.culver.node.feature.standby;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.file.PrivateFiles;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.node.feature.standby.follower.ReinitWalk;
import io.culver.node.feature.standby.follower.StandbyCommands;
import io.culver.node.feature.standby.follower.StandbyNode;
import io.culver.node.feature.standby.link.SiteRole;
import io.culver.node.feature.standby.store.LeftOut;
import io.culver.node.feature.transfer.grpc.AccountPartBatches;
import io.culver.node.feature.transfer.move.AccountPart;
import io.culver.node.feature.transfer.move.AccountReader;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.WrongUsage;
import io.culver.node.frame.record.AccountRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Only a standby runs it, so its caller is the operator, on this machine. */
@Description(
        name = "site reinit",
        audit = "reinit-accounts",
        right = Right.SYSTEM,
        reportsProgress = true,
        atStandby = true,
        text = {
            "Gives up the standby's copy of accounts with their history, and copies them anew.",
            "That copy may have mail that the primary lacks, so keep it."
        })
public record ReinitAccounts(
        @Argument(label = "NAME", text = "The account's login name.") Optional<LoginName> account,
        @Argument(option = "--all", text = "All accounts that wait for this command.") boolean all,
        @Argument(
                        option = "--keep",
                        label = "DIR",
                        text = "First packs them into this directory; give its absolute path.")
                Optional<String> keep,
        @Argument(option = "--discard", text = "Keeps nothing. Not for accounts under legal hold.")
                boolean discard)
        implements Operation.WithProgress<StandbyTopic, ReinitAccounts.Progress> {
    public ReinitAccounts {
        if (account.isPresent() == all) {
            throw new WrongUsage("Give either a NAME or --all");
        }
        if (keep.isPresent() == discard || keep.filter(it -> !it.startsWith("/")).isPresent()) {
            throw new WrongUsage("Give either --keep with an absolute path, or --discard");
        }
    }

    /** The progress, and the result. */
    public record Progress(boolean done, long accounts) {}

    @Override
    public ReinitAccounts.Progress run(
            Call<StandbyTopic> on, Consumer<ReinitAccounts.Progress> progress) {
        return run(on.topic().node(), on.topic().reinit(), progress);
    }

    Progress run(StandbyNode node, ReinitWalk walk, Consumer<Progress> progress) {
        var standby = new StandbyCommands(node);
        var count = new AtomicLong();
        LongConsumer discarded =
                more -> progress.accept(new Progress(false, count.addAndGet(more)));
        Optional<ReinitWalk.Keeper> keeper =
                keep.map(Path::of).map(directory -> (id, step) -> pack(node, id, directory, step));
        boolean isWhole = true;
        for (LeftOut named : standby.toDiscard(account)) {
            keeper.ifPresent(it -> it.keep(named.key().id(), () -> discarded.accept(0)));
            if (standby.discard(named, keeper.isPresent())) {
                discarded.accept(1);
            } else {
                isWhole = false;
            }
        }
        // A paused standby does not call its primary.
        if (all && node.here().site().current().role() == SiteRole.STANDBY) {
            isWhole &= walk.run(keeper, discarded);
        }
        if (!isWhole) {
            throw new MailException(
                    MailError.CANNOT,
                    "An account under legal hold needs --keep. %s other accounts are copied anew"
                            .formatted(count));
        }
        return new Progress(true, count.get());
    }

    private static void pack(StandbyNode node, AccountId id, Path directory, Runnable step) {

        Optional<AccountRecord> record = node.records().kept(id);
        if (record.isEmpty()) {
            return; // its first copy is not complete
        }
        DirectoryEntry entry = record.get().entry();
        var reader =
                new AccountReader(
                        node.owners(),
                        node.store(),
                        node.core().accounts(),
                        node.here().catalogue());
        String name =
                "%s-%s-%s.culver"
                        .formatted(
                                entry.login().value().replaceAll("[^A-Za-z0-9@._-]", "_"),
                                id.toString().substring(0, 8),
                                node.now().toEpochMilli());
        Consumer<Consumer<AccountPart>> parts =
                record.get().deleted().isPresent() && !node.owners().guard().keeps(id)
                        ? out ->
                                reader.readState(
                                        entry, node.owners().wholeState(id).readAny().state(), out)
                        : out -> reader.readToTheEnd(entry, ModSeq.ZERO, Set.of(), out);
        try {
            AccountPartBatches.pack(
                    PrivateFiles.createDirectories(directory).resolve(name),
                    _ -> step.run(),
                    parts);
        } catch (IOException | UncheckedIOException e) {
            throw new MailException(
                    MailError.CANNOT,
                    "The service cannot write to %s: %s".formatted(directory, e.getMessage()));
        }
    }

    @Override
    public void print(ReinitAccounts.Progress result, Output out) {
        if (result.done()) {
            out.line("%d accounts are copied anew", result.accounts());
        } else {
            out.progress(result.accounts() + " accounts so far");
        }
    }
}
