package io.culver.http.console.page;

import io.culver.http.console.frame.Visit;
import io.culver.node.admin.account.ShowAccount;
import io.culver.node.admin.cluster.ShowCluster;
import io.culver.node.admin.domain.ListDomains;
import io.culver.node.admin.domain.ShowDomainAudit;
import io.culver.node.admin.group.ListGroups;
import io.culver.node.admin.listing.FindAccounts;
import io.culver.node.admin.listing.ListAccounts;
import io.culver.node.admin.login.ListAppPasswords;
import io.culver.node.admin.login.ListLogins;
import io.culver.node.admin.login.ShowSecondFactor;
import io.culver.node.admin.mailbox.ListShares;
import io.culver.node.admin.sieve.ListRules;
import io.culver.node.admin.sieve.ShowAbsence;
import io.culver.node.feature.hold.ListHolds;
import io.culver.node.feature.past.ShowTimeline;
import io.culver.node.feature.webhook.ListReceivers;
import io.culver.node.frame.access.ListAdministrators;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.task.ListTasks;
import java.util.List;

/** The pages that a caller may use. */
public final class Menu {
    /** A link, with the key of its text. */
    public record Entry(String key, String link, boolean isCurrent) {}

    /** A page, and the operation without which it would be empty. */
    private record Item(String name, Class<? extends Operation<?, ?>> reads) {}

    private static final List<Item> ACCOUNT =
            List.of(
                    new Item("account", ShowAccount.class),
                    new Item("timeline", ShowTimeline.class),
                    new Item("safety", ListLogins.class),
                    new Item("app-passwords", ListAppPasswords.class),
                    new Item("security", ShowSecondFactor.class),
                    new Item("absence", ShowAbsence.class),
                    new Item("filters", ListRules.class),
                    new Item("sharing", ListShares.class));
    private static final List<Item> ADMINISTRATION =
            List.of(
                    new Item("attention", ShowDomainAudit.class),
                    new Item("people", FindAccounts.class),
                    new Item("accounts", ListAccounts.class),
                    new Item("domains", ListDomains.class),
                    new Item("groups", ListGroups.class),
                    new Item("receivers", ListReceivers.class),
                    new Item("holds", ListHolds.class),
                    new Item("tasks", ListTasks.class),
                    new Item("cluster", ShowCluster.class),
                    new Item("administrators", ListAdministrators.class));

    private Menu() {}

    /** The pages about the account that the request names, or the caller's own. */
    public static List<Entry> ofAccount(Visit visit) {
        if (visit.otherAccount().or(visit::ownAccount).isEmpty()) {
            return List.of();
        }
        return ACCOUNT.stream()
                .filter(it -> visit.may(it.reads()))
                .map(it -> entry(it, visit.link("/" + it.name()), visit))
                .toList();
    }

    public static List<Entry> ofAdministration(Visit visit) {
        return ADMINISTRATION.stream()
                .filter(it -> visit.administers(it.reads()))
                .map(it -> entry(it, "/" + it.name(), visit))
                .toList();
    }

    private static Entry entry(Item item, String link, Visit visit) {
        boolean isCurrent = (visit.request().path() + "/").startsWith("/" + item.name() + "/");
        return new Entry(item.name() + ".title", link, isCurrent);
    }
}
