package io.culver.accounts.hosting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.hosting.ledger.DomainSettings;
import io.culver.accounts.hosting.ledger.Reservation;
import io.culver.accounts.hosting.ledger.Share;
import io.culver.accounts.hosting.ledger.Tally;
import io.culver.accounts.limits.DomainLimits;
import io.culver.accounts.store.AccountDirectory;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class HostedDomainsTest {
    private static final DomainName A = new DomainName("a.example");
    private static final DomainName B = new DomainName("b.example");

    private final DomainRig rig = new DomainRig();
    private final DomainRig.Node node = rig.node();

    @AfterEach
    void stop() {
        rig.close();
    }

    private static DomainSettings accounts(long most) {
        return new DomainSettings("", Map.of(), Optional.of(most), Optional.empty());
    }

    private static DomainSettings storage(long standard, long most) {
        return new DomainSettings("", quota(standard), Optional.empty(), Optional.of(most));
    }

    private static Map<QuotaResource, QuotaSetting> quota(long storage) {
        return Map.of(QuotaResource.STORAGE, new QuotaSetting.AtMost(storage));
    }

    private static void refuses(MailError error, String text, Executable change) {
        MailException refusal = assertThrows(MailException.class, change);
        assertEquals(error, refusal.error(), refusal::toString);
        assertTrue(String.valueOf(refusal.getMessage()).contains(text), refusal::toString);
    }

    @Test
    void theLimitHoldsForAddRenameAndUndelete() {
        node.add("old@a.example");
        node.add("bob@b.example");
        assertEquals(1, node.domains.add(A, accounts(2)).tally().accounts());
        node.add("ada@a.example");
        refuses(
                MailError.LIMIT,
                "too many accounts: 3, and the limit is 2",
                () -> node.add("eve@a.example"));
        refuses(MailError.LIMIT, "too many", () -> node.rename("bob@b.example", "bob@a.example"));
        assertEquals(3, rig.mail.count(), "no mail is left of the refused account");

        node.rename("ada@a.example", "king@a.example");
        node.accounts
                .names()
                .addAlias(new LoginName("bob@b.example"), new LoginName("alias@a.example"));
        node.accounts.deletion().delete(new LoginName("old@a.example"));
        node.rename("bob@b.example", "bob@a.example");
        refuses(
                MailError.LIMIT,
                "too many",
                () ->
                        node.accounts
                                .deletion()
                                .undelete(
                                        new LoginName("old@a.example"), UnaryOperator.identity()));
        node.rename("king@a.example", "king@b.example");
        node.accounts.deletion().undelete(new LoginName("old@a.example"), UnaryOperator.identity());
        assertEquals(List.of("bob@a.example", "old@a.example"), rig.stored(A));
        assertEquals(2, node.tally(A).accounts());
    }

    @Test
    void namesWithoutADomainAndOtherSpellingsCount() {
        node.add("ada");
        node.add("ada@xn--bcher-kva.example");
        node.domains.add(new DomainName("Default.Example"), accounts(1));
        node.domains.add(new DomainName("bücher.example"), accounts(1));
        for (String name :
                List.of(
                        "bob",
                        "bob@default.example",
                        "bob@bücher.example",
                        "bob@xn--bcher-kva.example")) {
            refuses(MailError.LIMIT, "too many", () -> node.add(name));
        }
        refuses(
                MailError.ALREADY_EXISTS,
                "exists",
                () -> node.domains.add(new DomainName("xn--bcher-kva.example"), accounts(9)));
    }

    @Test
    void quotasMayNotAddUpToMoreThanTheStorage() {
        node.domains.add(A, storage(10, 35));
        node.add("ada@a.example");
        node.add("bob@a.example");
        node.setStorage("ada@a.example", new QuotaSetting.AtMost(25));
        refuses(
                MailError.LIMIT,
                "add up to 36 octets",
                () -> node.setStorage("ada@a.example", new QuotaSetting.AtMost(26)));
        refuses(
                MailError.LIMIT,
                "would be unlimited",
                () -> node.setStorage("ada@a.example", new QuotaSetting.Unlimited()));
        refuses(
                MailError.LIMIT,
                "octets",
                () -> node.setStorage("ada@a.example", new QuotaSetting.AtMost(Long.MAX_VALUE)));
        refuses(MailError.LIMIT, "add up to 45", () -> node.add("eve@a.example"));
        refuses(MailError.LIMIT, "add up to 36", () -> node.domains.set(A, _ -> storage(11, 35)));
        refuses(MailError.LIMIT, "limit is 34", () -> node.domains.set(A, _ -> storage(10, 34)));

        node.accounts.deletion().delete(new LoginName("ada@a.example"));
        node.add("eve@a.example");
        refuses(
                MailError.LIMIT,
                "add up to 45",
                () ->
                        node.accounts
                                .deletion()
                                .undelete(
                                        new LoginName("ada@a.example"), UnaryOperator.identity()));
        assertEquals(new Tally(2, 2, 0, BigInteger.ZERO), node.tally(A));
    }

    @Test
    void aRefusedDomainLeavesNothing() {
        AccountId ada = node.add("ada@a.example");
        node.add("bob@a.example");
        refuses(MailError.LIMIT, "2, and the limit is 1", () -> node.domains.add(A, accounts(1)));
        assertEquals(List.of(), node.domains.names("", 10));
        assertEquals(Map.of(), new DomainRows(rig.plain.registry()).memberships(ada));
        assertEquals(2, node.domains.add(A, accounts(2)).tally().accounts());
    }

    @Test
    void refusesInvalidSettings() {
        for (String name :
                List.of("a..example", "a.example.", "-a.example", "a/b", "a\u200e.example")) {
            refuses(
                    MailError.INVALID,
                    "",
                    () -> node.domains.add(new DomainName(name), DomainSettings.NONE));
        }
        node.domains.add(A, named("x".repeat(DomainLimits.DISPLAY_NAME)));
        refuses(
                MailError.INVALID,
                "at most 200",
                () -> node.domains.set(A, it -> named(it.displayName() + "x")));
        refuses(MailError.INVALID, "one line", () -> node.domains.set(A, _ -> named("a\nb")));
        refuses(
                MailError.INVALID,
                "needs a standard quota",
                () ->
                        node.domains.set(
                                A,
                                _ ->
                                        new DomainSettings(
                                                "", Map.of(), Optional.empty(), Optional.of(1L))));
        refuses(MailError.NO_SUCH_ACCOUNT, "No such domain", () -> node.domains.set(B, it -> it));
    }

    private static DomainSettings named(String name) {
        return new DomainSettings(name, Map.of(), Optional.empty(), Optional.empty());
    }

    /** Runs changes at once, in turn at two nodes. Returns how many were not refused by a limit. */
    private long race(int count, BiConsumer<DomainRig.Node, Integer> change) {
        List<DomainRig.Node> nodes = List.of(node, rig.node());
        return IntStream.range(0, count)
                .boxed()
                .gather(
                        Gatherers.mapConcurrent(
                                count,
                                i -> {
                                    try {
                                        change.accept(nodes.get(i % 2), i);
                                        return true;
                                    } catch (MailException refusal) {
                                        assertEquals(
                                                MailError.LIMIT,
                                                refusal.error(),
                                                refusal::toString);
                                        return false;
                                    }
                                }))
                .filter(it -> it)
                .count();
    }

    @Test
    void twoNodesFillADomainExactly() {
        node.domains.add(A, accounts(25));
        assertEquals(25, race(60, (at, i) -> at.add("user" + i + "@a.example")));
        assertEquals(25, rig.stored(A).size());
        assertEquals(25, node.tally(A).accounts());
        assertEquals(25, rig.mail.count());
    }

    @Test
    void twoNodesShareOutTheStorageExactly() {
        node.domains.add(A, storage(10, 250));
        IntStream.range(0, 20).forEach(i -> node.add("user" + i + "@a.example"));
        assertEquals(
                5,
                race(
                        20,
                        (at, i) ->
                                at.setStorage(
                                        "user" + i + "@a.example", new QuotaSetting.AtMost(20))));
        assertEquals(new Tally(20, 15, 0, BigInteger.valueOf(100)), node.tally(A));
    }

    @Test
    void allFirstLoginsOfTheLastUserSucceed() {
        node.domains.add(A, accounts(1));
        assertEquals(10, race(10, (at, _) -> at.add("ada@a.example")));
        assertEquals(1, node.tally(A).accounts());
    }

    @Test
    void accountsThatChangeWhileTheirDomainIsAddedCountOnce() {
        IntStream.range(0, 120).forEach(i -> node.add("user" + i + "@a.example"));
        var _ =
                race(
                        61,
                        (at, i) -> {
                            switch (i == 20 ? -1 : i % 3) {
                                case 0 -> at.add("new" + i + "@a.example");
                                case 1 ->
                                        at.rename(
                                                "user" + i + "@a.example",
                                                "renamed" + i + "@a.example");
                                case 2 ->
                                        at.accounts
                                                .deletion()
                                                .delete(new LoginName("user" + i + "@a.example"));
                                default -> at.domains.add(A, DomainSettings.NONE);
                            }
                        });
        assertEquals(rig.stored(A).size(), node.tally(A).accounts());
        assertEquals(rig.stored(A), indexed(node, A));
    }

    private static List<String> indexed(DomainRig.Node node, DomainName domain) {
        List<String> names = new ArrayList<>();
        Optional<LoginName> after = Optional.empty();
        do {
            AccountDirectory.Page page = node.domains.index().page(domain, after, 7);
            page.entries().forEach(it -> names.add(it.entry().login().value()));
            after = page.next();
        } while (after.isPresent());
        return names;
    }

    @Test
    void aNodeMayDieAtEachStepOfARename() {
        for (int step = 1; ; step++) {
            try (var fresh = new DomainRig()) {
                DomainRig.Node other = fresh.node();
                other.domains.add(A, accounts(1));
                other.domains.add(B, accounts(1));
                other.add("ada@a.example");
                DomainRig.Node dying = fresh.node();
                dying.diesAt = dying.calls.get() + step;
                try {
                    dying.rename("ada@a.example", "ada@b.example");
                } catch (MailException _) {
                    // The other node must find out what has happened.
                }
                fresh.clock.advance(DomainLimits.ABANDONED);
                boolean isRenamed = fresh.stored(A).isEmpty();
                refuses(MailError.LIMIT, "too many", () -> other.add("eve@" + (isRenamed ? B : A)));
                other.add("bob@" + (isRenamed ? A : B));
                for (DomainName domain : List.of(A, B)) {
                    assertEquals(1, other.tally(domain).accounts(), "step " + step);
                    assertEquals(fresh.stored(domain), indexed(other, domain), "step " + step);
                }
                if (dying.calls.get() < dying.diesAt) {
                    assertTrue(isRenamed && step > 20);
                    return;
                }
            }
        }
    }

    @Test
    void anInterruptedAddIsInvisibleAndCanBeRepeated() {
        for (int step = 1; ; step += 3) {
            try (var fresh = new DomainRig()) {
                AccountId ada = fresh.addUnseen("ada@a.example");
                DomainRig.Node dying = fresh.node();
                dying.diesAt = dying.calls.get() + step;
                try {
                    dying.domains.add(A, storage(10, 10));
                    return;
                } catch (MailException _) {
                    fresh.clock.advance(DomainLimits.ABANDONED);
                }
                DomainRig.Node other = fresh.node();
                if (other.domains.find(A).isEmpty()) {
                    assertEquals(Map.of(), other.quotas.of(ada));
                    other.domains.add(A, storage(10, 10));
                }
                assertEquals(1, other.tally(A).accounts(), "step " + step);
                assertEquals(quota(10), other.quotas.of(ada), "step " + step);
            }
        }
    }

    @Test
    void boundsTheChangesUnderWay() {
        node.domains.add(A, DomainSettings.NONE);
        Reservation[] many =
                Stream.generate(() ->
                                new Reservation(
                                        UUID.randomUUID(),
                                        new AccountId(UUID.randomUUID()),
                                        Collections.nCopies(
                                                2,
                                                new LoginName(
                                                        "\uD840\uDC00".repeat(122) + "@a.example")),
                                        new Share.None(),
                                        Share.of(Map.of()),
                                        rig.clock.instant()))
                        .limit(DomainLimits.RESERVATIONS)
                        .toArray(Reservation[]::new);
        var rows = new DomainRows(rig.plain.registry());
        DomainRows.Stored stored = rows.find(A).orElseThrow();
        assertTrue(rows.replace(stored, stored.ledger().reserving(List.of(many))));
        Thread.currentThread().interrupt(); // ends each pause at once
        try {
            refuses(MailError.UNAVAILABLE, "busy", () -> node.add("ada@a.example"));
        } finally {
            var _ = Thread.interrupted();
        }
        rig.clock.advance(DomainLimits.ABANDONED);
        node.add("ada@a.example");
        assertEquals(List.of(), node.domains.find(A).orElseThrow().reservations());
        assertEquals(1, node.tally(A).accounts());
    }

    @Test
    void aRecountFindsWhatEarlierVersionsHaveChanged() {
        node.domains.add(A, storage(10, 20));
        node.add("gone@a.example");
        assertTrue(
                rig.plain.directory().delete(new LoginName("gone@a.example"), rig.clock.instant()));
        List<AccountId> unseen =
                Stream.of("x", "y", "z").map(it -> rig.addUnseen(it + "@a.example")).toList();
        assertEquals(Map.of(), node.quotas.of(unseen.getFirst()));

        assertThrows(
                IllegalStateException.class,
                () ->
                        node.domains.recount(
                                Optional.of(A),
                                () -> {
                                    if (node.domains.find(A).orElseThrow().isCounting()) {
                                        throw new IllegalStateException("cancelled");
                                    }
                                }));
        refuses(MailError.UNAVAILABLE, "being counted", () -> node.add("ada@a.example"));
        assertEquals(1, node.domains.recount(Optional.empty(), () -> {}));
        assertEquals(3, node.tally(A).accounts());
        assertEquals(quota(10), node.quotas.of(unseen.getFirst()));

        // Beyond its limit, the domain can only shrink.
        refuses(MailError.LIMIT, "add up to 40", () -> node.add("ada@a.example"));
        node.setStorage("x@a.example", new QuotaSetting.AtMost(5));
        node.domains.set(A, _ -> storage(9, 20));
    }

    @Test
    void otherNodesFollowTheStandardQuotaAfterTheirCheck() {
        AccountId ada = node.add("ada@a.example");
        DomainRig.Node other = rig.node();
        BiConsumer<Runnable, Map<QuotaResource, QuotaSetting>> step =
                (change, expected) -> {
                    change.run();
                    assertEquals(expected, node.quotas.of(ada));
                    other.quotas.check();
                    assertEquals(expected, other.quotas.of(ada));
                };
        step.accept(() -> node.domains.add(A, storage(10, 99)), quota(10));
        step.accept(() -> node.domains.set(A, _ -> storage(20, 99)), quota(20));
        step.accept(() -> node.domains.add(B, storage(30, 99)), quota(20));
        step.accept(() -> node.rename("ada@a.example", "ada@b.example"), quota(30));
        step.accept(() -> assertTrue(node.domains.remove(B)), Map.of());
        assertFalse(node.domains.remove(B));
    }

    @Test
    void standardQuotasCostNoReadUntilThereIsOneAndThenAreCached() {
        AccountId bob = node.add("bob@b.example");
        node.domains.add(A, accounts(5));
        node.registryCalls.set(0);
        assertEquals(Map.of(), node.quotas.of(bob));
        assertEquals(0, node.registryCalls.get());

        node.domains.set(A, _ -> storage(10, 99));
        node.registryCalls.set(0);
        IntStream.range(0, 100).forEach(_ -> node.quotas.of(bob));
        assertEquals(1, node.registryCalls.get());
        node.diesAt = 0;
        node.quotas.check();
        assertEquals(Map.of(), node.quotas.of(bob), "a failed check keeps what is known");
        node.diesAt = Integer.MAX_VALUE;
        rig.clock.advance(DomainLimits.QUOTA_CACHED.plusSeconds(1));
        node.registryCalls.set(0);
        var _ = node.quotas.of(bob);
        assertEquals(1, node.registryCalls.get());
    }

    @Test
    void theIndexHasAllNamesOfOneCrowdedSection() {
        // All in one section, which then has more rows than a page reads of each.
        IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> "user" + i + "@a.example")
                .filter(it -> Math.floorMod(it.hashCode(), DomainLimits.SECTIONS) == 0)
                .limit(3L * DomainLimits.SECTIONS)
                .forEach(rig::addUnseen);
        rig.addUnseen("zoe@a.example");
        assertEquals(
                3L * DomainLimits.SECTIONS + 1,
                node.domains.add(A, DomainSettings.NONE).tally().accounts());
        assertEquals(rig.stored(A), indexed(node, A));
    }
}
