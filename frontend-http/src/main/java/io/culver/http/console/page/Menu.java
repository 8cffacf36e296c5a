package io.culver.http.console.page;

import io.culver.http.console.frame.Visit;
import io.culver.operations.access.ListAdministrators;
import io.culver.operations.api.Operation;
import java.util.List;

/** The pages that a caller may use. */
public final class Menu {
    /** A link, with the key of its text. */
    public record Entry(String key, String link, boolean isCurrent) {}

    /** A page, and the operation without which it would be empty. */
    private record Item(String name, Class<? extends Operation<?>> reads) {}

    private static final List<Item> ACCOUNT = List.of();
    private static final List<Item> ADMINISTRATION =
            List.of(new Item("administrators", ListAdministrators.class));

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
