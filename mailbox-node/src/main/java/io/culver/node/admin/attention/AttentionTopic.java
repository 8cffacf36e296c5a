package io.culver.node.admin.attention;

import io.culver.accounts.hosting.HostedDomains;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.round.Round;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.login.LoginAlarm;
import io.culver.model.time.Clocks;
import io.culver.node.frame.api.Commands;
import io.culver.node.frame.api.Table;
import io.culver.node.frame.api.Topic;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the latest login alarms of each domain, and of all. A node stores them every few seconds,
 * so that a login never waits for that.
 */
public record AttentionTopic(
        Registry registry, HostedDomains domains, BlockingQueue<Alarm> waiting, Clock clock)
        implements Topic {
    public static final Commands<AttentionTopic> COMMANDS =
            new Commands<>(List.of(ListAlarms.class), Map.of());

    private static final Logger log = LoggerFactory.getLogger(AttentionTopic.class);

    private static final Duration AGE = Duration.ofDays(7);
    private static final Duration PERIOD = Duration.ofSeconds(5);

    /** As many as a list keeps. */
    private static final int WAITING = AlarmList.ROW * AlarmList.OLDER_ROWS;

    /** Alarms that are stored together: they must fit into a row of the registry. */
    private static final int BATCH = 200;

    /**
     * A suspicious login.
     *
     * @param address of the client; absent if a node of 0.7 has written the list since
     * @param failedUsers present if the address had failed for many users: at least for this many
     */
    public record Alarm(
            Instant time,
            LoginName account,
            String accountId,
            LoginAlarm.Kind kind,
            Optional<String> address,
            Optional<Integer> failedUsers) {
        private static final long LAST_MILLISECOND = 999_999_999_999_999L;

        /** Identifies it, and sorts the newest first. It names nobody, as names of rows have it. */
        String position() {
            return positionAt(time) + "-" + Integer.toHexString(accountId.hashCode()) + "-" + kind;
        }

        static String positionAt(Instant time) {
            return Long.toString(LAST_MILLISECOND - time.toEpochMilli());
        }
    }

    /** Newest first. */
    public record Alarms(List<Alarm> alarms) {}

    public static AttentionTopic of(MailboxService core) {
        var topic =
                new AttentionTopic(
                        core.accounts().store().registry(),
                        core.accounts().domains(),
                        new ArrayBlockingQueue<>(WAITING),
                        core.node().clock());
        core.accounts()
                .loginHistory()
                .afterAlarm((user, account, alarm) -> {
                    var raised =
                            new Alarm(
                                    alarm.time(),
                                    user,
                                    account.toString(),
                                    alarm.kind(),
                                    Optional.of(alarm.address().getHostAddress()),
                                    alarm.failedUsers());
                    var _ = topic.waiting.offer(raised);
                });
        core.accounts().domains().watch(topic::leaving);
        return topic;
    }

    @Override
    public List<Round> rounds() {
        return List.of(Round.every(PERIOD, "alarms", _ -> store()));
    }

    @Override
    public synchronized void erase(DirectoryEntry account) {
        var _ = waiting.removeIf(it -> it.accountId.equals(account.account().toString()));
        list(Optional.empty()).remove(account.account());
        domains.domainOf(account.login())
                .ifPresent(it -> list(Optional.of(it)).remove(account.account()));
    }

    /** An erasure knows only the last domain of an account. */
    private Consumer<Boolean> leaving(
            Optional<DirectoryEntry> before, Optional<DirectoryEntry> after) {
        Optional<DomainName> from = before.flatMap(it -> domains.domainOf(it.login()));
        if (from.isEmpty()
                || after.isEmpty()
                || from.equals(domains.domainOf(after.get().login()))) {
            return _ -> {};
        }
        return isMade -> {
            try {
                if (isMade) {
                    list(from).remove(after.get().account());
                }
            } catch (MailException failure) {
                log.atDebug()
                        .setCause(failure)
                        .log("Domain keeps the alarms of a former account; lists skip them");
            }
        };
    }

    /** Alarms stay in the queue until they are stored, so that a failure loses none. */
    synchronized void store() {
        while (!waiting.isEmpty()) {
            List<Alarm> batch = waiting.stream().limit(BATCH).toList();
            list(Optional.empty()).add(batch);
            batch.stream()
                    .collect(Collectors.groupingBy(it -> domains.domainOf(it.account)))
                    .forEach((domain, alarms) -> domain.ifPresent(_ -> list(domain).add(alarms)));
            batch.forEach(_ -> waiting.remove());
        }
    }

    /**
     * @param domain absent for all
     */
    AlarmList list(Optional<DomainName> domain) {
        var section = AttentionSections.ALARMS.at(domain.map(DomainName::value).orElse(""));
        return new AlarmList(
                new Table<>(registry, section, Alarms.class), Clocks.steady(clock).ago(AGE));
    }
}
