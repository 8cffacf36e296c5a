package io.culver.http.console.page;

import gg.jte.Content;
import io.culver.http.console.frame.Failure;
import io.culver.http.console.frame.Link;
import io.culver.http.console.frame.Route;
import io.culver.http.console.frame.Visit;
import io.culver.http.console.text.Words;
import io.culver.http.web.Response;
import io.culver.model.MailException;
import io.culver.node.api.Operation;
import io.culver.node.api.Right;
import io.culver.node.attention.ListAlarms;
import io.culver.node.cluster.ClusterState;
import io.culver.node.cluster.ShowCluster;
import io.culver.node.event.ListReceivers;
import io.culver.node.event.ShowReceiver;
import io.culver.node.listing.ListAccounts;
import io.culver.node.site.SiteStatus;
import io.culver.node.task.ListTasks;
import io.culver.node.task.TaskState;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An administrator's first page. Each part reads a bounded amount, and one that fails does not hide
 * the others.
 */
public final class AttentionPage {
    static final List<Route> ROUTES = List.of(Route.get("/attention", AttentionPage::show));

    /** Of each kind. */
    private static final int ITEMS = 10;

    /** Accounts or events that may wait for a receiver that works. */
    private static final int USUAL_BACKLOG = 100;

    private static final Duration RECENT_ERROR = Duration.ofMinutes(15);
    private static final Duration RECENT_TASK = Duration.ofDays(7);
    private static final Duration CERTIFICATE = Duration.ofDays(14);
    private static final Duration BACKUP = Duration.ofDays(2);

    /**
     * One line.
     *
     * @param isTrouble otherwise it only informs
     */
    public record Item(Content text, String link, boolean isTrouble) {}

    private final Visit visit;
    private final Words words;
    private final List<Item> items = new ArrayList<>();

    private AttentionPage(Visit visit) {
        this.visit = visit;
        words = visit.words();
    }

    private static Response show(Visit visit) {
        if (!visit.has(Right.LOOKUP)) {
            throw Failure.of(403, "error.permission-denied").refusal();
        }
        var page = new AttentionPage(visit);
        page.part(ShowCluster.class, "cluster", page::cluster);
        page.part(ListAlarms.class, "alarms", page::alarms);
        page.part(ListReceivers.class, "receivers", page::receivers);
        page.part(ListTasks.class, "tasks", page::tasks);
        page.part(ListAccounts.class, "accounts", page::accounts);
        return visit.show("attention", Map.of("items", page.items));
    }

    private void part(Class<? extends Operation<?, ?>> reads, String name, Runnable work) {
        try {
            if (visit.administers(reads)) {
                work.run();
            }
        } catch (MailException | StatusRuntimeException _) {
            add(true, "/attention", "attention.unread", words.say(name + ".title"));
        }
    }

    private void add(boolean isTrouble, String link, String key, Object... values) {
        items.add(new Item(words.say(key, values), link, isTrouble));
    }

    private boolean isWithin(Duration age, Instant time) {
        return time.plus(age).isAfter(words.now());
    }

    private void cluster() {
        visit.certificates()
                .forEach((name, left) ->
                        add(
                                left.compareTo(CERTIFICATE) < 0,
                                "/cluster",
                                "attention.certificate." + name,
                                words.now().plus(left)));
        ClusterState cluster = visit.run(new ShowCluster());
        if (!ClusterPage.isWell(cluster)) {
            add(true, "/cluster", "attention.cluster");
        }
        ClusterPage.status(visit).ifPresent(this::site);
        cluster.lastBackup()
                .ifPresentOrElse(
                        it -> add(!isWithin(BACKUP, it), "/cluster", "attention.backup", it),
                        () -> add(true, "/cluster", "attention.no-backup"));
    }

    private void site(SiteStatus site) {
        if (site.standby().isPresent() && !site.isFollowed()) {
            add(true, "/cluster", "attention.standby");
        }
        site.rescuesDue()
                .forEach(it -> add(true, "/cluster", "attention.rescue", it.id(), it.replaced()));
        if (site.suspended()) {
            add(true, "/cluster", "attention.suspended");
        }
    }

    private void alarms() {
        visit.run(new ListAlarms()).alarms().stream()
                .limit(ITEMS)
                .forEach(it ->
                        add(
                                true,
                                Link.to("/safety", "account", it.account()),
                                "attention.alarm",
                                it.account(),
                                it.time()));
    }

    private void receivers() {
        ListReceivers.All all = visit.run(new ListReceivers(Optional.empty(), Optional.of(ITEMS)));
        for (ListReceivers.Listed it : all.receivers().stream().limit(ITEMS).toList()) {
            ShowReceiver.Shown shown = visit.run(new ShowReceiver(it.name(), it.domain()));
            boolean fails =
                    shown.lastError()
                            .filter(error -> isWithin(RECENT_ERROR, error.time()))
                            .isPresent();
            if (shown.waitingAccounts() + shown.waitingDirectoryEvents().orElse(0L)
                    > (fails ? 0 : USUAL_BACKLOG)) {
                add(true, ReceiversPage.link("show", it), "attention.receiver", it.name());
            }
        }
        if (all.next().isPresent() || all.receivers().size() > ITEMS) {
            add(false, "/receivers", "attention.more-receivers");
        }
    }

    private void tasks() {
        visit
                .run(
                        new ListTasks(
                                Optional.of(TaskState.FAILED),
                                Optional.empty(),
                                Optional.of(ITEMS)))
                .tasks()
                .stream()
                .filter(it -> isWithin(RECENT_TASK, it.ended().orElse(it.created())))
                .forEach(it ->
                        add(
                                true,
                                Link.to("/tasks/show", "task", it.task(), "account", it.account()),
                                "attention.task",
                                words.say(TasksPage.title(words, it)),
                                it.created()));
    }

    private void accounts() {
        ListAccounts.Page page =
                visit.run(
                        new ListAccounts(
                                Optional.empty(),
                                false,
                                true,
                                Optional.empty(),
                                false,
                                false,
                                false,
                                Optional.empty(),
                                Optional.of(ITEMS)));
        page.accounts()
                .forEach(it ->
                        add(
                                true,
                                Link.to("/account", "account", it.account()),
                                "attention.full",
                                it.account()));
        page.next()
                .ifPresent(it ->
                        add(
                                false,
                                Link.to(
                                        "/accounts",
                                        "filter",
                                        AccountTable.Filter.NEARLY_FULL,
                                        "after",
                                        it),
                                "attention.more-accounts"));
    }
}
