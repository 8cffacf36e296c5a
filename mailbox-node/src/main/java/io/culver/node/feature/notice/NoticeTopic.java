package io.culver.node.feature.notice;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.contents.Upload;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.round.Pass;
import io.culver.mailbox.round.Round;
import io.culver.model.AccountId;
import io.culver.model.AccountUse;
import io.culver.model.Actor;
import io.culver.model.DataSize;
import io.culver.model.DomainName;
import io.culver.model.Flags;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.Origin;
import io.culver.model.time.Clocks;
import io.culver.node.admin.domain.Brands;
import io.culver.node.feature.past.timeline.Loss;
import io.culver.node.feature.past.timeline.Timelines;
import io.culver.node.frame.api.Table;
import io.culver.node.frame.api.Topic;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores at most one notice a day in an account. A loss in the last minute before its node stops
 * gets none.
 */
public final class NoticeTopic implements Topic {
    private static final Logger log = LoggerFactory.getLogger(NoticeTopic.class);
    private static final Duration BETWEEN_NOTICES = Duration.ofDays(1);

    /** Many programs delete by POP3 whatever they fetch. Their users need no reminder each day. */
    private static final Duration BETWEEN_POP3_NOTICES = Duration.ofDays(90);

    private static final Duration PERIOD = Duration.ofSeconds(5);

    /** The last notice of an account. */
    public record Told(Instant time, String id) {}

    private final MailboxService core;
    private final Timelines timelines;
    private final List<Round> rounds = new ArrayList<>();

    /**
     * @param config absent if users are not told
     */
    public NoticeTopic(MailboxService core, Timelines timelines, Optional<NoticeConfig> config) {
        this.core = core;
        this.timelines = timelines;

        config.ifPresent(it -> {
            var removals = new Removals(it.messages());
            core.hooks().onCommit(removals);
            rounds.add(Round.every(PERIOD, "loss-notices", pass -> examineDue(removals, it, pass)));
        });
    }

    @Override
    public List<Round> rounds() {
        return rounds;
    }

    private void examineDue(Removals removals, NoticeConfig config, Pass pass) {
        removals.forEachDue(
                now(),
                (account, count) -> {
                    pass.giveWay();
                    try {
                        examine(account, count, config);
                    } catch (MailException failure) {
                        log.atInfo()
                                .addKeyValue("account", account)
                                .addKeyValue("reason", failure.getMessage())
                                .log("User is not told of a large loss; the timeline has it");
                    }
                });
    }

    /** Reads the timeline only if the account can get a notice. */
    private void examine(AccountId account, Removals.Count count, NoticeConfig config) {
        Optional<Told> told = table(account).find(account.toString());
        boolean skipsPop3 =
                told.filter(it -> Clocks.isRecent(it.time, BETWEEN_POP3_NOTICES, now()))
                        .isPresent();
        long removed = count.messages() - (skipsPop3 ? count.byPop3() : 0);
        if (removed < config.messages() || told.filter(this::isRecent).isPresent()) {
            return;
        }
        List<Loss> losses =
                timelines.losses(account).stream()
                        .filter(it -> !it.wasDiscarded() && !it.last().isBefore(count.first()))
                        .filter(it -> it.author().origin() instanceof Origin.Login)
                        .filter(it -> !it.gone().isEmpty())
                        .filter(it -> !skipsPop3 || !Removals.isPop3(it.author().origin()))
                        .toList();
        if (LossNotice.count(losses) >= config.messages()) {
            Letterhead head = letterhead(nameOf(account, count), config.console());
            tell(account, new LossNotice(head, config.text().words, losses));
        }
    }

    /** The directory cannot be searched by id, but the session has a name that it can confirm. */
    private Optional<LoginName> nameOf(AccountId account, Removals.Count count) {
        Optional<LoginName> name = count.login();
        if (count.actor() instanceof Actor.Guest guest) {
            name =
                    core.mail().identifiers().sharing(guest.account()).owners().stream()
                            .filter(it -> it.account().equals(account))
                            .map(it -> it.login())
                            .findAny();
        }
        return name.flatMap(core.accounts().store().directory()::findQuickly)
                .filter(it -> it.account().equals(account))
                .map(DirectoryEntry::login);
    }

    private Letterhead letterhead(Optional<LoginName> user, URI console) {
        Optional<DomainName> domain = user.flatMap(core.accounts().domains()::domainOf);
        var brands = new Brands(core.accounts().store().registry());
        return new Letterhead(user, domain, brands.nearest(domain, console.getHost()), console);
    }

    private void tell(AccountId account, LossNotice notice) {
        RandomGenerator random = core.node().random();
        var id = new UUID(random.nextLong(), random.nextLong());
        var own = Optional.of(new Told(now(), id.toString()));
        if (table(account)
                .update(account.toString(), row -> row.filter(this::isRecent).or(() -> own))
                .equals(own)) {
            store(account, notice.message(id, now()));
        }
    }

    /**
     * Beyond the quota, too: mail in the trash still fills an account. Sweeping removes the content
     * of a notice that has failed.
     */
    private void store(AccountId account, byte[] message) {
        Upload upload = core.mail().appends().beginContent(AccountUse.own(account));
        upload.start(new DataSize(message.length), Flags.NONE, Optional.empty());
        upload.write(ByteBuffer.wrap(message));
        var append = new Request.AppendMessages(MailboxName.INBOX, upload.store());
        core.mail()
                .owners()
                .owner(account)
                .executeTogether(
                        "notice",
                        commit -> {
                            if (commit.earlier().isEmpty()) {
                                commit.addRescued(append);
                            }
                        });
    }

    private boolean isRecent(Told told) {
        return Clocks.isRecent(told.time, BETWEEN_NOTICES, now());
    }

    private Instant now() {
        return core.node().clock().instant().truncatedTo(ChronoUnit.MILLIS);
    }

    private Table<Told> table(AccountId account) {
        return new Table<>(
                core.accounts().store().registry(), NoticeSections.NOTICE.of(account), Told.class);
    }
}
