package io.culver.node.notice;

import io.culver.mailbox.MailboxService;
import io.culver.mailbox.contents.Upload;
import io.culver.mailbox.round.Round;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.Attempt;
import io.culver.model.DataSize;
import io.culver.model.Flags;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.OpId;
import io.culver.node.api.Table;
import io.culver.node.api.Topic;
import io.culver.node.past.RowId;
import io.culver.node.past.timeline.Burst;
import io.culver.node.past.timeline.Timelines;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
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
            rounds.add(
                    Round.every(
                            PERIOD,
                            "loss-notices",
                            pass ->
                                    removals.forEachDue(
                                            now(),
                                            (account, since) -> {
                                                pass.giveWay();
                                                examine(account, since, it);
                                            })));
        });
    }

    @Override
    public List<Round> rounds() {
        return rounds;
    }

    private void examine(AccountId account, Instant since, NoticeConfig config) {
        try {
            if (table(account).find(account.toString()).filter(this::isRecent).isEmpty()) {
                Timelines.Found found = timelines.all(account, new Actor.Owner());
                found.bursts().stream()
                        .filter(it ->
                                it.isLoss()
                                        && !it.last().isBefore(since)
                                        && it.emails().size() >= config.messages()
                                        && !found.present().isUndone(it, it.emails()))
                        .max(Comparator.comparingLong(it -> it.emails().size()))
                        .ifPresent(it -> tell(account, it, config));
            }
        } catch (MailException failure) {
            log.atInfo()
                    .addKeyValue("account", account)
                    .addKeyValue("reason", failure.getMessage())
                    .log("User is not told of a large loss; the timeline has it");
        }
    }

    private void tell(AccountId account, Burst loss, NoticeConfig config) {
        RandomGenerator random = core.node().random();
        var id = new UUID(random.nextLong(), random.nextLong());
        var own = Optional.of(new Told(now(), id.toString()));
        if (table(account)
                .update(account.toString(), row -> row.filter(this::isRecent).or(() -> own))
                .equals(own)) {
            byte[] message =
                    config.text()
                            .message(
                                    loss, RowId.of(account, loss.range()), config.console(), now());
            Upload upload =
                    core.mail()
                            .appends()
                            .begin(account, Attempt.first(new OpId(id)), MailboxName.INBOX);
            try {
                upload.start(new DataSize(message.length), Flags.NONE, Optional.empty());
                upload.write(ByteBuffer.wrap(message));
                var _ = upload.commit();
            } catch (RuntimeException failure) {
                upload.discard();
                throw failure;
            }
        }
    }

    private boolean isRecent(Told told) {
        return now().isBefore(told.time.plus(BETWEEN_NOTICES));
    }

    private Instant now() {
        return core.node().clock().instant().truncatedTo(ChronoUnit.MILLIS);
    }

    private Table<Told> table(AccountId account) {
        return new Table<>(
                core.accounts().store().registry(), NoticeSections.NOTICE.of(account), Told.class);
    }
}
