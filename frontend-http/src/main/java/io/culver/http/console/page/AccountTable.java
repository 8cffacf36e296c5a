package io.culver.http.console.page;

import io.culver.http.console.frame.Form;
import io.culver.http.console.frame.Link;
import io.culver.http.console.frame.Visit;
import io.culver.http.web.Response;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.UncheckedIo;
import io.culver.node.admin.listing.CountAccounts;
import io.culver.node.admin.listing.FindAccounts;
import io.culver.node.admin.listing.ListAccounts;
import io.culver.node.admin.listing.ListedAccount;
import io.culver.node.frame.api.Paged;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The accounts that a request selects, as a page of a table or as CSV. */
public record AccountTable(
        Visit visit,
        Optional<DomainName> domain,
        Optional<String> text,
        Filter filter,
        Order order) {
    private static final Duration UNUSED_FOR = Duration.ofDays(365);

    /** What makes spreadsheets take a cell for a formula. */
    private static final Pattern FORMULA = Pattern.compile("(?U)\\s*[-=+@＝＋－＠]");

    /** Which accounts the table has, unless it is searched. */
    public enum Filter {
        ALL,
        NEARLY_FULL,
        UNUSED,
        DISABLED
    }

    public enum Order {
        NAME,
        SIZE,
        LAST_LOGIN
    }

    static AccountTable of(Visit visit) {
        Form form = visit.form();
        return new AccountTable(
                visit,
                form.typed("domain", DomainName::new),
                form.text("q"),
                form.optional("filter", Filter.class).orElse(Filter.ALL),
                form.optional("order", Order.class).orElse(Order.NAME));
    }

    /** Sorting reads all accounts, so there must be few. */
    public static boolean canSort(CountAccounts.Counted total) {
        return total.exact() && total.accounts() <= Paged.MOST;
    }

    public static boolean isFull(ListedAccount account) {
        return Stream.concat(account.storage().stream(), account.messages().stream())
                .anyMatch(it -> Amounts.isFull(it.used(), it.limit()));
    }

    /** An address with the same selection. */
    public String link(String path, Order by) {
        return Link.to(path, "domain", domain, "q", text, "filter", filter, "order", by);
    }

    Response show() {
        CountAccounts.Counted total = visit.run(new CountAccounts(domain));
        return visit.show(
                "accounts",
                Map.of(
                        "table",
                        this,
                        "total",
                        total,
                        "accounts",
                        order != Order.NAME && canSort(total)
                                ? sortedPage()
                                : sorted(page(), Order.NAME)));
    }

    /** A search returns as soon as it has found something. */
    private Listing<ListedAccount> page() {
        Optional<String> after = visit.form().optional("after", String.class);
        if (text.isEmpty()) {
            return Listing.of(after, Listing.SIZE, this::read);
        }
        return Listing.of(after, 1, (from, _) -> read(from, Optional.of(Listing.SIZE)));
    }

    private Listing<ListedAccount> sortedPage() {
        List<ListedAccount> all =
                sorted(Listing.of(Optional.empty(), Paged.MOST, this::read), order).entries();
        long from = visit.form().number("after").orElse(0L);
        return new Listing<>(
                all.stream().skip(from).limit(Listing.SIZE).toList(),
                Optional.of(from + Listing.SIZE)
                        .filter(it -> it < all.size())
                        .map(String::valueOf));
    }

    private static Listing<ListedAccount> sorted(Listing<ListedAccount> some, Order by) {
        Comparator<ListedAccount> byName = Comparator.comparing(it -> it.account().value());
        Comparator<ListedAccount> first =
                switch (by) {
                    case NAME -> byName;
                    case SIZE ->
                            Comparator.comparingLong(
                                    it -> -it.storage().map(ListedAccount.Usage::used).orElse(0L));
                    case LAST_LOGIN ->
                            Comparator.comparing(it -> it.lastLogin().orElse(Instant.MIN));
                };
        return new Listing<>(
                some.entries().stream().sorted(first.thenComparing(byName)).toList(), some.next());
    }

    private Listing<ListedAccount> read(Optional<String> after, Optional<Integer> limit) {
        if (text.isPresent()) {
            FindAccounts.Page found =
                    visit.run(new FindAccounts(text.get(), domain, after, limit, true));
            return new Listing<>(found.details(), found.next());
        }
        Optional<Instant> unusedSince =
                Optional.of(visit.words().now().minus(UNUSED_FOR))
                        .filter(_ -> filter == Filter.UNUSED);
        ListAccounts.Page page =
                visit.run(
                        new ListAccounts(
                                domain,
                                filter == Filter.DISABLED,
                                filter == Filter.NEARLY_FULL,
                                unusedSince,
                                false,
                                true,
                                true,
                                after,
                                limit));
        return new Listing<>(page.accounts(), page.next());
    }

    /** All pages, one at a time. The byte order mark tells spreadsheets the charset. RFC 4180 §2 */
    Response csv() {
        Optional<Integer> size = Optional.of(Paged.MOST);
        Listing<ListedAccount> first = read(Optional.empty(), size);
        return Response.streamed(
                        "text/csv; charset=utf-8",
                        out -> {
                            write(
                                    out,
                                    "\uFEFFaccount,person,state,storage,storage limit,messages,last login,aliases,id\r\n");
                            for (var page = Optional.of(first);
                                    page.isPresent();
                                    page =
                                            page.get()
                                                    .next()
                                                    .map(it -> read(Optional.of(it), size))) {
                                write(
                                        out,
                                        page.get().entries().stream()
                                                .map(AccountTable::line)
                                                .collect(Collectors.joining()));
                            }
                        },
                        () -> {})
                .asFile("accounts.csv");
    }

    private static String line(ListedAccount it) {
        return Stream.<Optional<?>>of(
                        Optional.of(it.account()),
                        it.person(),
                        Optional.of(it.disabled() ? "disabled" : "enabled"),
                        it.storage().map(ListedAccount.Usage::used),
                        it.storage().flatMap(ListedAccount.Usage::limit),
                        it.messages().map(ListedAccount.Usage::used),
                        it.lastLogin(),
                        Optional.of(
                                it.aliases().stream()
                                        .map(LoginName::value)
                                        .collect(Collectors.joining(" "))),
                        Optional.of(it.id()))
                .map(value -> cell(value.map(Object::toString).orElse("")))
                .collect(Collectors.joining(",", "", "\r\n"));
    }

    /** Spreadsheets in some languages begin a cell at each semicolon, too. */
    static String cell(String value) {
        return Stream.of(value.split(";", -1))
                .map(it ->
                        (FORMULA.matcher(it.replace("\"", "")).lookingAt() ? "'" : "")
                                + it.replace("\"", "\"\""))
                .collect(Collectors.joining(";", "\"", "\""));
    }

    private static void write(OutputStream out, String lines) {
        UncheckedIo.run(() -> out.write(lines.getBytes(StandardCharsets.UTF_8)));
    }
}
