package io.culver.node.admin.attention;

import io.culver.accounts.hosting.HostedDomains;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.round.Round;
import io.culver.model.AccountId;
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
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

    /** Of each list. */
    static final int KEPT = 50;

    private static final Duration AGE = Duration.ofDays(7);
    private static final Duration PERIOD = Duration.ofSeconds(5);
    private static final int WAITING = 1_000;
    private static final String ROW = "latest";

    public record Alarm(Instant time, LoginName account, String accountId, LoginAlarm.Kind kind) {}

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
                    var raised = new Alarm(alarm.time(), user, account.toString(), alarm.kind());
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
    public void erase(DirectoryEntry account) {
        remove(Optional.empty(), account.account());
        remove(domains.domainOf(account.login()), account.account());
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
                    remove(from, after.get().account());
                }
            } catch (MailException failure) {
                log.atDebug()
                        .setCause(failure)
                        .log("Domain keeps the alarms of a former account; lists skip them");
            }
        };
    }

    private void remove(Optional<DomainName> domain, AccountId account) {
        Table<Alarms> table = table(domain);
        table.deleteIfDamaged(ROW);
        table.update(
                ROW, row -> row.map(it -> without(it, account)).filter(it -> !it.alarms.isEmpty()));
    }

    private static Alarms without(Alarms all, AccountId account) {
        return new Alarms(
                all.alarms.stream()
                        .filter(it -> !it.accountId.equals(account.toString()))
                        .toList());
    }

    void store() {
        List<Alarm> all = new ArrayList<>();
        if (waiting.drainTo(all) > 0) {
            add(Optional.empty(), all);
            all.stream()
                    .collect(Collectors.groupingBy(it -> domains.domainOf(it.account)))
                    .forEach(this::add);
        }
    }

    private void add(Optional<DomainName> domain, List<Alarm> more) {
        Table<Alarms> table = table(domain);
        table.deleteIfDamaged(ROW);
        table.update(ROW, row -> Optional.of(merge(more, row)));
    }

    private Alarms merge(List<Alarm> more, Optional<Alarms> row) {
        List<Alarm> stored = row.map(Alarms::alarms).orElse(List.of());
        return latest(Stream.concat(more.stream(), stored.stream()));
    }

    Alarms latest(Stream<Alarm> alarms) {
        Instant since = Clocks.steady(clock).ago(AGE);
        return new Alarms(
                alarms.filter(it -> it.time.isAfter(since))
                        .distinct()
                        .sorted(Comparator.comparing(Alarm::time).reversed())
                        .limit(KEPT)
                        .toList());
    }

    /**
     * @param domain absent for all
     */
    Stream<Alarm> in(Optional<DomainName> domain) {
        return table(domain).findIfSound(ROW).stream().flatMap(it -> it.alarms.stream());
    }

    private Table<Alarms> table(Optional<DomainName> domain) {
        return new Table<>(
                registry,
                AttentionSections.ALARMS.at(domain.map(DomainName::value).orElse("")),
                Alarms.class);
    }
}
