package io.culver.node.feature.transfer;

import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Continuation;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Relay;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.api.WrongUsage;
import io.culver.transfer.InvalidInputException;
import io.culver.transfer.grpc.ServiceConnection;
import io.culver.transfer.migration.FollowedMigrations;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** An account that is refused does not stop the others. */
@Description(
        name = "account open",
        right = Right.SYSTEM,
        task = true,
        reportsProgress = true,
        text = {
            "Lets users into accounts that 'import --keep-uids' has filled.",
            "Asks the other server once more, and refuses if anything is missing or has changed."
        })
public record OpenAccounts(
        @Argument(label = "NAME", text = "The accounts' login names.") List<LoginName> accounts,
        @Argument(
                        option = "--all",
                        text =
                                "Opens all accounts that were imported by a task, or with this data directory.")
                boolean all,
        @Argument(
                        option = "--anyway",
                        text = "Opens them as they are, without asking the other server.")
                boolean anyway,
        @Argument(
                        option = "--at-once",
                        label = "N",
                        text = "How many accounts are checked at the same time (default: 4).")
                Optional<Integer> atOnce)
        implements Operation.WithProgress<TransferTopic, Opened> {

    private static final int AT_ONCE = 4;

    /** More are of no use to one node. */
    private static final int AT_ONCE_MAX = 256;

    /** The resume point: those of the named accounts that were waiting to be opened. */
    public record Waiting(List<LoginName> accounts) {}

    public OpenAccounts {
        if (all == !accounts.isEmpty()) {
            throw new WrongUsage("Give either names, or --all");
        }
        if (atOnce.filter(it -> it < 1).isPresent()) {
            throw new WrongUsage("--at-once must be 1 or more");
        }
    }

    @Override
    public Audit audit() {
        return accounts.size() == 1
                ? Audit.of("open-account").withAccount(accounts.getFirst())
                : Audit.of("open-account");
    }

    @Override
    public Opened run(Call<TransferTopic> on, Consumer<Opened> progress) {
        var sources = on.topic().sources().as(on.caller());
        Continuation task = on.task();
        List<LoginName> recorded = recorded(sources);
        List<LoginName> named = accounts.stream().distinct().toList();
        Optional<Waiting> before = task.kept(Waiting.class);
        if (before.isEmpty()) {
            task.keep(new Waiting(named.stream().filter(recorded::contains).toList()));
        }
        List<LoginName> left =
                all
                        ? recorded
                        : named.stream()
                                .filter(it ->
                                        recorded.contains(it)
                                                || before.isEmpty()
                                                || !before.get().accounts().contains(it))
                                .toList();
        long earlier =
                all
                        ? task.lastProgress(Opened.class).map(Opened::opened).orElse(0L)
                        : named.size() - left.size();
        ServiceConnection service = OwnService.of(on);
        return Relay.run(
                new Openings(earlier, progress).sums(),
                progress,
                report -> {
                    var openings = new Openings(earlier, report);
                    var _ =
                            new FollowedMigrations(
                                            service, sources, on.topic().language(), openings)
                                    .open(
                                            left,
                                            anyway,
                                            Math.min(atOnce.orElse(AT_ONCE), AT_ONCE_MAX),
                                            openings);
                    return openings.sums();
                });
    }

    private List<LoginName> recorded(StoredSources sources) {
        try {
            return all ? sources.accounts() : sources.among(accounts);
        } catch (IOException | InvalidInputException e) {
            if (all) {
                throw new MailException(MailError.CANNOT, String.valueOf(e.getMessage()));
            }
            return List.of(); // an account whose record is damaged is refused by itself
        }
    }

    @Override
    public void print(Opened result, Output out) {
        result.latest().ifPresent(it -> it.print(out, accounts.size() == 1));
    }
}
