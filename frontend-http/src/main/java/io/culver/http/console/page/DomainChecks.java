package io.culver.http.console.page;

import gg.jte.Content;
import io.culver.http.console.frame.Link;
import io.culver.http.console.frame.Visit;
import io.culver.http.console.page.Concern.Severity;
import io.culver.http.console.text.Words;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.node.admin.attention.ListAlarms;
import io.culver.node.admin.listing.ListAccounts;
import io.culver.node.admin.listing.ListedAccount;
import io.culver.node.feature.webhook.ListReceivers;
import io.culver.node.feature.webhook.ShowReceiver;
import io.culver.node.frame.api.Paged;
import io.culver.node.frame.task.ListTasks;
import io.culver.node.frame.task.Task;
import io.culver.node.frame.task.TaskState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What needs attention in the caller's domains. Each check reads a bounded amount. */
record DomainChecks(Visit visit, Concerns concerns) {
    private static final int RECEIVERS = 10;

    /** Accounts or events that may wait for a receiver that works. */
    private static final int USUAL_BACKLOG = 100;

    private static final Duration RECENT_ERROR = Duration.ofMinutes(15);
    private static final Duration RECENT_TASK = Duration.ofDays(7);

    /** The errors that are no answer to what was asked for. */
    private static final Set<MailError> FAULTS =
            Set.of(MailError.CORRUPTION, MailError.OUTCOME_UNKNOWN, MailError.UNAVAILABLE);

    void run() {
        Optional<String> first = Optional.empty();
        alarms();
        var nearlyFull =
                new ListAccounts(
                        Optional.empty(),
                        false,
                        true,
                        Optional.empty(),
                        false,
                        false,
                        false,
                        first,
                        Optional.of(Listing.SIZE));
        concerns.read(nearlyFull, "accounts.title").ifPresent(this::accounts);
        concerns.read(new ListReceivers(first, Optional.of(RECEIVERS)), "receivers.title")
                .ifPresent(this::receivers);
        var failed = new ListTasks(Optional.of(TaskState.FAILED), first, Optional.of(Paged.MOST));
        concerns.read(failed, "tasks.title").ifPresent(it -> tasks(it.tasks()));
    }

    private void alarms() {
        Map<LoginName, Concern.Line> latest = new LinkedHashMap<>();
        var alarms =
                concerns.read(new ListAlarms(Optional.empty(), Optional.empty()), "alarms.title");
        for (var it : alarms.map(all -> all.alarms()).orElse(List.of())) {
            String link = Link.to("/safety", "account", it.account());
            latest.putIfAbsent(
                    it.account(), concerns.line(link, "attention.case", it.account(), it.time()));
        }
        List<Concern.Line> cases = List.copyOf(latest.values());
        if (!cases.isEmpty()) {
            concerns.merge(Severity.WARNING, cases.getFirst().link(), "attention.alarm", cases);
        }
    }

    private void accounts(ListAccounts.Page page) {
        List<Concern.Line> full = new ArrayList<>();
        List<Concern.Line> nearly = new ArrayList<>();
        for (ListedAccount it : page.accounts()) {
            var line =
                    new Concern.Line(
                            visit.words().name(it.account()),
                            Link.to("/account", "account", it.account()));
            (AccountTable.isFull(it) ? full : nearly).add(line);
        }
        String all = Link.to("/accounts", "filter", AccountTable.Filter.NEARLY_FULL);
        concerns.merge(Severity.WARNING, all, "attention.full", full);
        concerns.merge(Severity.NOTICE, all, "attention.nearly-full", nearly);
        if (page.next().isPresent()) {
            concerns.add(
                    Severity.FINE, Link.to(all, "after", page.next()), "attention.more-accounts");
        }
    }

    private void receivers(ListReceivers.All all) {
        List<Concern.Line> stopped = new ArrayList<>();
        List<Concern.Line> behind = new ArrayList<>();
        for (ListReceivers.Listed it : all.receivers().stream().limit(RECEIVERS).toList()) {
            var line =
                    new Concern.Line(visit.words().name(it.name()), ReceiversPage.link("show", it));
            if (it.ended() || it.suspended()) {
                stopped.add(line);
                continue;
            }
            Optional<ShowReceiver.Shown> shown =
                    concerns.read(new ShowReceiver(it.name(), it.domain()), "receivers.title");
            if (shown.isEmpty()) {
                break; // each further call might wait as long
            }
            if (isBehind(shown.get())) {
                behind.add(line);
            }
        }
        concerns.merge(Severity.WARNING, "/receivers", "attention.stopped", stopped);
        concerns.merge(Severity.WARNING, "/receivers", "attention.receiver", behind);
        if (all.next().isPresent() || all.receivers().size() > RECEIVERS) {
            concerns.add(Severity.FINE, "/receivers", "attention.more-receivers");
        }
    }

    private boolean isBehind(ShowReceiver.Shown shown) {
        boolean fails =
                shown.lastError()
                        .filter(it -> concerns.isWithin(RECENT_ERROR, it.time()))
                        .isPresent();
        return shown.waitingAccounts() + shown.waitingDirectoryEvents().orElse(0L)
                > (fails ? 0 : USUAL_BACKLOG);
    }

    void tasks(List<Task> failed) {
        List<Task> open =
                failed.stream()
                        .filter(it ->
                                concerns.isWithin(RECENT_TASK, it.ended().orElse(it.created())))
                        .filter(it -> isFault(it) || !isUsersOwn(it))
                        .toList();
        Severity severity =
                open.stream().anyMatch(DomainChecks::isFault) ? Severity.WARNING : Severity.NOTICE;
        concerns.merge(
                severity, "/tasks", "attention.task", open.stream().map(this::line).toList());
    }

    private static boolean isFault(Task task) {
        return task.error().map(FAULTS::contains).orElse(true);
    }

    private static boolean isUsersOwn(Task task) {
        return task.account().isPresent() && task.account().equals(task.startedBy());
    }

    private Concern.Line line(Task task) {
        Words words = visit.words();
        Content title = words.say(TasksPage.title(words, task));
        return concerns.line(
                Link.to("/tasks/show", "task", task.task(), "account", task.account()),
                "attention.case",
                task.account().map(it -> words.say("attention.case", title, it)).orElse(title),
                task.created());
    }
}
