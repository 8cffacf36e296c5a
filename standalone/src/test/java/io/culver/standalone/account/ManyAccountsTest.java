package io.culver.standalone.account;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.hosting.ledger.DomainSettings;
import io.culver.accounts.limits.DomainLimits;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.LoginHistories;
import io.culver.accounts.store.PasswordHash;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.embedded.EmbeddedStore;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.admin.listing.FindAccounts;
import io.culver.node.admin.listing.ListAccounts;
import io.culver.node.admin.listing.ListingLimits;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Paged;
import io.culver.node.frame.api.Pages;
import io.culver.standalone.BareNode;
import io.culver.storage.embedded.EmbeddedConfig;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What lists read of an embedded store with more accounts than one call may read. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ManyAccountsTest {
    private static final int SMALL_ACCOUNTS = 50;
    private static final DomainName SMALL = new DomainName("small.example");
    private static final DomainName OTHER = new DomainName("other.example");
    private static final int SCAN = ListingLimits.BATCHES * ListingLimits.SCANNED;

    /** Rows that were read, and reads that found none. */
    private final AtomicLong reads = new AtomicLong();

    private Store store;
    private BareNode node;
    private final Caller operator = Caller.OPERATOR;

    int accounts() {
        return 12_000;
    }

    @BeforeAll
    void start(@TempDir Path data) {
        store = EmbeddedStore.open(EmbeddedConfig.in(data));
        assertTrue(
                IntStream.range(0, accounts())
                        .boxed()
                        .gather(
                                Gatherers.mapConcurrent(
                                        256, i -> store.accounts().directory().add(entry(i))))
                        .allMatch(it -> it));
        node = new BareNode(counting(store));

        assertReadsTheDirectoryUntilThereIsAnIndex();
    }

    /** The small domain is spread over the directory. Each thousandth account is disabled. */
    private DirectoryEntry entry(int i) {
        String domain =
                i % (accounts() / SMALL_ACCOUNTS) == 1
                        ? SMALL.value()
                        : i % (accounts() / 20) == 2 ? OTHER.value() : "large.example";
        return new DirectoryEntry(
                        new LoginName(String.format(Locale.ROOT, "user%06d@%s", i, domain)),
                        new AccountId(UUID.randomUUID()),
                        PasswordHash.NONE)
                .withDisabled(i % 1000 == 0);
    }

    private Store counting(Store all) {
        AccountStore accounts = all.accounts();
        return new Store(
                counting(AccountLog.class, all.accountLog()),
                all.snapshots(),
                all.messages(),
                all.blobs(),
                all.indexManifests(),
                all.parcels(),
                all.retentions(),
                all.uidls(),
                all.expiries(),
                all.positions(),
                all.marks(),
                new AccountStore(
                        counting(AccountDirectory.class, accounts.directory()),
                        accounts.credentials(),
                        counting(LoginHistories.class, accounts.logins()),
                        accounts.grants(),
                        accounts.sharing(),
                        counting(Registry.class, accounts.registry())),
                all.disk(),
                all.backup(),
                all.lostChanges(),
                Optional.empty(),
                all.layout(),
                () -> {});
    }

    private <T> T counting(Class<T> port, T stored) {
        return port.cast(
                Proxy.newProxyInstance(
                        port.getClassLoader(),
                        new Class<?>[] {port},
                        (_, method, arguments) -> {
                            assertFalse(
                                    method.getName().startsWith("forEach"),
                                    "a list reads all accounts");
                            Object result = method.invoke(stored, arguments);
                            reads.addAndGet(
                                    switch (result) {
                                        case AccountDirectory.Page page -> page.entries().size();
                                        case List<?> rows -> Math.max(1, rows.size());
                                        case null, default ->
                                                arguments[0] instanceof List<?> keys
                                                        ? keys.size()
                                                        : 1;
                                    });
                            return result;
                        }));
    }

    @AfterAll
    void stop() {
        node.close();
        store.close();
    }

    /** All pages, each of which may read about this many rows: the node also checks quotas. */
    private <R extends Record> List<R> pages(Operation<?, R> first, Caller on, int mostReads) {
        List<R> pages = new ArrayList<>();
        Pages.forEach(
                first,
                operation -> {
                    reads.set(0);
                    R page = node.run(operation, on);
                    assertTrue(reads.get() <= mostReads + 10, () -> reads + " reads");
                    return page;
                },
                pages::add);
        return pages;
    }

    private List<String> names(List<ListAccounts.Page> pages) {
        return pages.stream()
                .flatMap(it -> it.accounts().stream())
                .map(it -> it.account().value())
                .toList();
    }

    private List<String> expected(Predicate<DirectoryEntry> filter) {
        return IntStream.range(0, accounts())
                .mapToObj(this::entry)
                .filter(filter)
                .map(it -> it.login().value())
                .toList();
    }

    private List<String> in(DomainName domain) {
        return expected(it -> it.login().value().endsWith("@" + domain));
    }

    private ListAccounts list(
            Optional<DomainName> domain,
            boolean disabled,
            boolean reading,
            Optional<String> after,
            int limit) {
        return new ListAccounts(
                domain,
                disabled,
                reading,
                Optional.of(Instant.EPOCH).filter(_ -> reading),
                false,
                false,
                false,
                after,
                Optional.of(limit));
    }

    /** Before all tests, as the index is built only once: here by an administrator's first list. */
    private void assertReadsTheDirectoryUntilThereIsAnIndex() {
        assertEquals(in(SMALL), names(pages(ListAccounts.of(Optional.of(SMALL)), operator, SCAN)));
        assertFalse(node.core().accounts().domains().index().isComplete());
        List<ListAccounts.Page> pages =
                pages(
                        ListAccounts.of(Optional.empty()),
                        BareNode.administratorOf(SMALL),
                        3 * DomainLimits.INDEXED_AT_ONCE);
        assertEquals(in(SMALL), names(pages));
        pages.forEach(it -> assertEquals("small.example ", it.next().orElse("small.example ")));
    }

    @Test
    void aPageOfAllAccountsReadsOnlyThose() {
        assertEquals(
                expected(_ -> true),
                names(pages(ListAccounts.of(Optional.empty()), operator, Paged.MOST)));
    }

    @Test
    void aSmallDomainCostsItsOwnAccounts() {
        List<ListAccounts.Page> pages =
                pages(
                        ListAccounts.of(Optional.of(SMALL)),
                        operator,
                        DomainLimits.SECTIONS + 2 * SMALL_ACCOUNTS);
        assertEquals(1, pages.size());
        assertEquals(in(SMALL), names(pages));
    }

    @Test
    void aPageOfALargeDomainReadsFewMoreRowsThanItHas() {
        reads.set(0);
        ListAccounts.Page page =
                node.run(
                        list(
                                Optional.of(new DomainName("large.example")),
                                false,
                                false,
                                Optional.empty(),
                                1000),
                        operator);
        assertEquals(in(new DomainName("large.example")).subList(0, 1000), names(List.of(page)));
        assertTrue(reads.get() < 4_100, reads::toString);
    }

    @Test
    void aSecondDomainIsAddedWithoutReadingTheOthers() {
        reads.set(0);
        assertEquals(
                SMALL_ACCOUNTS,
                node.core()
                        .accounts()
                        .domains()
                        .add(SMALL, DomainSettings.NONE)
                        .tally()
                        .accounts());
        assertTrue(reads.get() < 12 * SMALL_ACCOUNTS, reads::toString);
    }

    @Test
    void aFilterEndsEachCallAtItsBoundOrItsLimit() {
        for (int limit : List.of(7, 1000)) {
            assertEquals(
                    expected(DirectoryEntry::isDisabled),
                    names(
                            pages(
                                    list(Optional.empty(), true, false, Optional.empty(), limit),
                                    operator,
                                    SCAN)));
        }
        reads.set(0);
        ListAccounts.Page page =
                node.run(list(Optional.empty(), false, true, Optional.empty(), 100), operator);
        assertEquals(List.of(), page.accounts());
        assertEquals(
                Optional.of(
                        " " + entry(ListingLimits.BATCHES * ListingLimits.EXAMINED - 1).login()),
                page.next());
        assertTrue(
                reads.get() <= 3L * ListingLimits.BATCHES * ListingLimits.EXAMINED + 10,
                reads::toString);
    }

    @Test
    void anAdministratorGetsOnlyNamesOfTheirDomains() {
        Caller on = BareNode.administratorOf(SMALL, OTHER);
        List<ListAccounts.Page> pages =
                pages(list(Optional.empty(), false, false, Optional.empty(), 7), on, 200);
        assertEquals(Stream.concat(in(OTHER).stream(), in(SMALL).stream()).toList(), names(pages));
        assertFalse(pages.toString().contains("large"));
        for (String cursor :
                List.of(" ", " user000000@large.example", "large.example ", "nonsense", "a@b c")) {
            ListAccounts list = list(Optional.empty(), false, false, Optional.of(cursor), 7);
            assertEquals(
                    MailError.INVALID,
                    assertThrows(MailException.class, () -> node.run(list, on)).error());
        }
    }

    private List<String> find(String text, Caller on, int mostReads) {
        return pages(
                        new FindAccounts(
                                text, Optional.empty(), Optional.empty(), Optional.empty()),
                        on,
                        mostReads)
                .stream()
                .flatMap(it -> it.accounts().stream())
                .map(it -> it.account().value())
                .toList();
    }

    /** The console's search relies on this. */
    @Test
    void aPageOfOneWholeAddressScansNothing() {
        var name = new LoginName(in(SMALL).getLast());
        var one =
                new FindAccounts(name.value(), Optional.empty(), Optional.empty(), Optional.of(1));
        for (Caller caller : List.of(operator, BareNode.administratorOf(SMALL))) {
            reads.set(0);
            FindAccounts.Page page = node.run(one, caller);
            assertTrue(reads.get() <= 3, () -> reads + " reads");
            assertEquals(name, page.accounts().getFirst().account());
            assertTrue(page.next().isPresent());
        }
    }

    @Test
    void findsAWholeNameAtOnceAndAPartInBoundedCalls() {
        LoginName last = entry(accounts() - 1).login();
        String ofSmall = in(SMALL).getLast();
        var whole =
                new FindAccounts(
                        last.value(), Optional.empty(), Optional.empty(), Optional.empty());
        assertEquals(
                List.of(new FindAccounts.Match(last, last, true, false)),
                node.run(whole, operator).accounts());
        assertEquals(List.of(last.value()), find(last.value(), operator, SCAN));
        assertEquals(
                List.of(ofSmall),
                find(ofSmall.substring(2, 12), BareNode.administratorOf(SMALL), 200));
        assertEquals(List.of(), find(last.value(), BareNode.administratorOf(SMALL), 200));
    }
}
