package io.culver.node.upkeep;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Segment;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.Release;
import io.culver.node.api.Argument;
import io.culver.node.api.Audit;
import io.culver.node.api.Call;
import io.culver.node.api.Description;
import io.culver.node.api.Operation;
import io.culver.node.api.Output;
import io.culver.node.api.Right;
import io.culver.node.walk.job.AccountJob;
import io.culver.node.walk.job.News;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * Version 0.4 has not marked the folders that it restored, so they are recognized by their names:
 * FOLDER/INBOX beside INBOX.
 */
@Description(
        name = "account restored-folders",
        right = Right.MAIL,
        needs = Release.V0_6,
        task = true,
        reportsProgress = true,
        text = {
            "Lists restored folders in which a JMAP program would delete the originals, too.",
            "Versions up to 0.4 made such folders. The exit code is 1 if there are any."
        })
public record ListRestoredFolders(
        @Argument(label = "NAME", text = ChosenAccounts.NAME) Optional<LoginName> account,
        @Argument(option = "--all", text = ChosenAccounts.ALL) boolean all)
        implements Operation<UpkeepTopic, Verified> {
    public ListRestoredFolders {
        var _ = new ChosenAccounts(account, all);
    }

    @Override
    public Audit audit() {
        return new ChosenAccounts(account, all).audit("verify-account");
    }

    @Override
    public Verified run(Call<UpkeepTopic> on) {
        return run(on, _ -> {});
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

    /** Most accounts have no such name, and their messages are not loaded. */
    private static void report(AccountOwner owner, Consumer<News> out) {
        for (MailboxName folder : candidates(owner.currentOutline())) {
            AccountState state = owner.current();
            Roaring64Bitmap inside = emails(state, it -> it.isBelow(folder));
            long total = inside.getLongCardinality();
            inside.and(emails(state, it -> !it.isBelow(folder)));
            if (!inside.isEmpty()) {
                out.accept(
                        News.noted(
                                "%s shares %s of its %s emails with other folders"
                                        .formatted(folder, inside.getLongCardinality(), total)));
            }
        }
        out.accept(News.counted(0, 0));
    }

    private static Set<MailboxName> candidates(AccountState state) {
        Set<String> names =
                state.mailboxes().stream().map(it -> it.name().value()).collect(Collectors.toSet());
        Set<MailboxName> folders = new TreeSet<>();
        for (String name : names) {
            int end = name.indexOf(MailboxName.SEPARATOR);
            while (end > 0 && !names.contains(name.substring(end + 1))) {
                end = name.indexOf(MailboxName.SEPARATOR, end + 1);
            }
            if (end > 0) {
                folders.add(new MailboxName(name.substring(0, end)));
            }
        }
        return folders;
    }

    private static Roaring64Bitmap emails(AccountState state, Predicate<MailboxName> isWanted) {
        var emails = new Roaring64Bitmap();
        List<Segment> segments =
                state.mailboxes().stream()
                        .filter(it -> isWanted.test(it.name()))
                        .flatMap(it -> it.messages().segments().stream())
                        .toList();
        for (Segment segment : segments) {
            for (int row = 0; row < segment.count(); row++) {
                emails.addLong(segment.email(row).value());
            }
        }
        return emails;
    }

    @Override
    public void print(Verified result, Output out) {
        if (result.latest().flatMap(Verified.Step::found).isPresent()) {
            result.print(out, account, _ -> "");
        }
    }
}
