package io.culver.node.admin.listing;

import io.culver.model.LoginName;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What {@code culver account list} prints. */
final class AccountLines {
    private static final double MEBIBYTE = 1 << 20;

    private AccountLines() {}

    private record Column(String title, Function<ListedAccount, String> text) {}

    /** A line of titles, and one for each account. */
    static List<String> table(List<ListedAccount> accounts, boolean hasIds, boolean hasUsage) {
        List<Column> columns = columns(hasIds, hasUsage);
        StringBuilder widths = new StringBuilder();
        for (Column column : columns.subList(0, columns.size() - 1)) {
            int width =
                    accounts.stream()
                            .mapToInt(it -> column.text.apply(it).length())
                            .reduce(column.title.length(), Math::max);
            widths.append("%-").append(width + 2).append('s');
        }
        String format = widths + "%s";
        return Stream.concat(
                        Stream.<Object[]>of(columns.stream().map(Column::title).toArray()),
                        accounts.stream()
                                .map(it ->
                                        columns.stream()
                                                .map(column -> column.text.apply(it))
                                                .toArray()))
                .map(cells -> format.formatted(cells).stripTrailing())
                .toList();
    }

    private static List<Column> columns(boolean hasIds, boolean hasUsage) {
        List<Column> columns = new ArrayList<>();
        if (hasIds) {
            columns.add(new Column("ID", ListedAccount::id));
        }
        columns.add(new Column("ACCOUNT", it -> it.account().value()));
        columns.add(new Column("STATE", AccountLines::state));
        if (hasUsage) {
            columns.add(
                    new Column(
                            "STORAGE",
                            it -> it.storage().map(usage -> size(usage.used())).orElse("?")));
            columns.add(
                    new Column(
                            "LIMIT",
                            it ->
                                    it.storage()
                                            .flatMap(ListedAccount.Usage::limit)
                                            .map(AccountLines::size)
                                            .orElse("-")));
            columns.add(
                    new Column(
                            "MESSAGES",
                            it ->
                                    it.messages()
                                            .map(usage -> String.valueOf(usage.used()))
                                            .orElse("?")));
        }
        columns.add(
                new Column(
                        "LAST LOGIN",
                        it ->
                                it.lastLogin()
                                        .map(time ->
                                                time.truncatedTo(ChronoUnit.SECONDS).toString())
                                        .orElse("-")));
        columns.add(
                new Column(
                        "ALIASES",
                        it ->
                                it.aliases().stream()
                                        .map(LoginName::value)
                                        .collect(Collectors.joining(" "))));
        return columns;
    }

    private static String state(ListedAccount account) {
        return account.disabled() ? "disabled" : "enabled";
    }

    private static String size(long octets) {
        return String.format(Locale.ROOT, "%.1f MiB", octets / MEBIBYTE);
    }

    /** Such as {@code "storage":{"used":104857,"limit":20971520}}. */
    static Map<String, Object> json(ListedAccount account) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("account", account.account());
        fields.put("id", account.id());
        fields.put("state", state(account));
        fields.put("aliases", account.aliases());
        account.lastLogin().ifPresent(it -> fields.put("last_login", it));
        account.storage().ifPresent(it -> fields.put("storage", json(it)));
        account.messages().ifPresent(it -> fields.put("messages", json(it)));
        account.mailboxes().ifPresent(it -> fields.put("mailboxes", json(it)));
        return fields;
    }

    private static Map<String, Long> json(ListedAccount.Usage usage) {
        Map<String, Long> fields = new LinkedHashMap<>();
        fields.put("used", usage.used());
        usage.limit().ifPresent(it -> fields.put("limit", it));
        return fields;
    }

    /** Warnings about names whose two spellings belong to two accounts. */
    static List<String> splitNames(List<ListedAccount> accounts) {
        Map<LoginName, Set<String>> owners = new LinkedHashMap<>();
        for (ListedAccount account : accounts) {
            Stream.concat(Stream.of(account.account()), account.aliases().stream())
                    .filter(name -> name.spellings().size() > 1)
                    .forEach(name ->
                            owners.computeIfAbsent(name.unicode(), _ -> new TreeSet<>())
                                    .add(account.account().value()));
        }
        return owners.entrySet().stream()
                .filter(it -> it.getValue().size() > 1)
                .map(it ->
                        "warning: the accounts %s have the address %s in two spellings: rename one"
                                .formatted(String.join(" and ", it.getValue()), it.getKey()))
                .toList();
    }
}
