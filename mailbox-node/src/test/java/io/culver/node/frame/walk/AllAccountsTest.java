package io.culver.node.frame.walk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.PasswordHash;
import io.culver.accounts.store.memory.MemoryAccountStore;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.peer.Peers;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.walk.job.AccountJob;
import io.culver.node.frame.walk.job.News;
import io.culver.testkit.CountedCalls;
import io.culver.testkit.proof.Proof;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.trace.TracerProvider;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Phaser;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class AllAccountsTest {
    private final AccountDirectory directory = MemoryAccountStore.open().directory();
    private final NodeEnvironment node =
            NodeEnvironment.of(
                    Peers.NONE,
                    Clock.systemUTC(),
                    new Random(1),
                    new SimpleMeterRegistry(),
                    TracerProvider.noop().get("test"));
    private final List<String> heard = new ArrayList<>();

    private void add(String... names) {
        Stream.of(names)
                .forEach(it ->
                        assertTrue(
                                directory.add(
                                        new DirectoryEntry(
                                                new LoginName(it),
                                                new AccountId(UUID.randomUUID()),
                                                PasswordHash.NONE))));
    }

    private void walk(AccountJob.Kind kind, int atOnce, BiConsumer<String, Consumer<News>> work) {
        var job =
                new AccountJob(
                        "test",
                        kind,
                        atOnce,
                        (order, out) -> work.accept(order.login().orElseThrow().value(), out));
        new AllAccounts(directory, new NodeJobs(node, Optional.empty()))
                .walk(
                        job,
                        "",
                        WalkPosition.START,
                        new WalkListener() {
                            @Override
                            public void news(LoginName account, News news) {
                                news.note().ifPresent(it -> heard.add(account + " " + it));
                            }

                            @Override
                            public void ended(
                                    LoginName account, News totals, WalkPosition position) {
                                heard.add(account + " " + totals.counts());
                            }
                        });
    }

    @ParameterizedTest
    @EnumSource
    void jobsRunAtOnceAndAreReportedInOrderWithAllTheirNotes(AccountJob.Kind kind) {
        add("c", "a", "b");
        var all = new Phaser(3);
        int notes = 3 * WalkLimits.WAITING_NOTES;

        walk(
                kind,
                3,
                (_, out) -> {
                    all.arriveAndAwaitAdvance();
                    out.accept(News.counted(7));
                    IntStream.range(0, notes).forEach(_ -> out.accept(News.noted("same")));
                });

        assertEquals(
                Stream.of("a", "b", "c")
                        .flatMap(it ->
                                Stream.concat(
                                        Collections.nCopies(notes, it + " same").stream(),
                                        Stream.of(it + " [7]")))
                        .toList(),
                heard);
    }

    @Test
    void aDeletedAccountIsSkippedAndAnotherFailureEndsTheWalk() {
        add("a", "b", "c", "d");
        List<String> begun = new CopyOnWriteArrayList<>();

        var failure =
                assertThrows(
                        MailException.class,
                        () ->
                                walk(
                                        AccountJob.Kind.STORE,
                                        1,
                                        (name, _) -> {
                                            begun.add(name);
                                            if (!name.equals("b")) {
                                                throw new MailException(
                                                        name.equals("a")
                                                                ? MailError.NO_SUCH_ACCOUNT
                                                                : MailError.UNAVAILABLE,
                                                        name);
                                            }
                                        }));

        assertEquals("c", failure.getMessage());
        assertEquals(List.of("a", "b", "c"), begun);
        assertEquals(List.of("b []"), heard);
    }

    @Test
    @Proof
    void moreAccountsThanAreSortedAreAllVisited() {
        IntStream.rangeClosed(0, WalkLimits.SORTED).forEach(it -> add("user" + it));

        walk(AccountJob.Kind.STORE, 4, (_, _) -> {});

        assertEquals(WalkLimits.SORTED + 1, heard.size());
        assertEquals(heard.size(), Set.copyOf(heard).size());
    }

    @ParameterizedTest
    @ValueSource(ints = {49, 50})
    void aWalkReadsEachSliceOnceAndResumesAnywhere(int sorted) {
        IntStream.range(0, 50).forEach(it -> add("user" + it));
        var calls = new CountedCalls();
        List<DirectoryOrder.Listed> all = new ArrayList<>();

        DirectoryOrder.forEach(
                calls.of(AccountDirectory.class, directory), WalkPosition.START, sorted, all::add);

        assertEquals(Map.of("AccountDirectory.forEach", (long) DirectorySlice.COUNT), calls.take());
        assertEquals(50, all.size());
        for (int i = 0; i < all.size(); i += 7) {
            List<DirectoryOrder.Listed> rest = new ArrayList<>();
            DirectoryOrder.forEach(directory, all.get(i).position(), sorted, rest::add);
            assertEquals(all.subList(i + 1, all.size()), rest);
            assertEquals(sorted == 50, all.get(i).position().finished().isPresent());
        }
    }
}
