package io.culver.node.admin.upkeep;

import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Segment;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.node.frame.api.Argument;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Description;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Output;
import io.culver.node.frame.api.Right;
import io.culver.node.frame.walk.job.AccountJob;
import io.culver.node.frame.walk.job.News;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Version 0.4 has not marked the folders that it restored, and users rename them. So each mailbox
 * is listed that shares emails with an older one.
 */
@Description(
        name = "account restored-folders",
        right = Right.MAIL,
        task = true,
        reportsProgress = true,
        text = {
            "Lists folders in which a JMAP client would delete the originals, too.",
            "Such folders come from IMAP's COPY, or from a restore long ago. The exit code is 1 if there are any."
        })
public record ListRestoredFolders(
        @Argument(label = "NAME", text = ChosenAccounts.NAME) Optional<LoginName> account,
        @Argument(option = "--all", text = ChosenAccounts.ALL) boolean all)
        implements Operation.WithProgress<UpkeepTopic, Verified> {
    public ListRestoredFolders {
        var _ = new ChosenAccounts(account, all);
    }

    @Override
    public Audit audit() {
        return new ChosenAccounts(account, all).audit("verify-account");
    }

    @Override
    public Verified run(Call<UpkeepTopic> on, Consumer<Verified> progress) {
        return Findings.verify(
                new ChosenAccounts(account, all), on, on.topic().restoredFolders(), "", progress);
    }

    static AccountJob job(AccountOwners owners) {
        return new AccountJob(
                "restored-folders",
                AccountJob.Kind.STORE,
                UpkeepTopic.ACCOUNTS_AT_ONCE,
                (order, out) -> report(owners.owner(order.account()), out));
    }

    private static void report(AccountOwner owner, Consumer<News> out) {
        List<MailboxState> oldestFirst =
                owner.current().mailboxes().stream()
                        .sorted(Comparator.comparingLong(it -> it.id().value()))
                        .toList();
        Map<Long, MailboxName> firstPlaces = new HashMap<>();
        for (MailboxState mailbox : oldestFirst) {
            long[] emails =
                    mailbox.messages().segments().stream()
                            .flatMapToLong(ListRestoredFolders::emails)
                            .toArray();
            Map<MailboxName, Integer> shared = new TreeMap<>();
            for (long email : emails) {
                shared.merge(
                        firstPlaces.computeIfAbsent(email, _ -> mailbox.name()), 1, Integer::sum);
            }
            shared.remove(mailbox.name());
            shared.forEach((other, count) -> out.accept(finding(mailbox, count, other)));
        }
        out.accept(News.counted(firstPlaces.size(), 0));
    }

    private static News finding(MailboxState mailbox, int shared, MailboxName other) {
        return News.noted(
                "%s shares %s of its %s emails with %s"
                        .formatted(mailbox.name(), shared, mailbox.messages().count(), other));
    }

    private static LongStream emails(Segment segment) {
        return IntStream.range(0, segment.count()).mapToLong(row -> segment.email(row).value());
    }

    @Override
    public void print(Verified result, Output out) {
        if (result.latest().flatMap(Verified.Step::found).isPresent()) {
            result.print(out, account, _ -> "");
        }
    }
}
