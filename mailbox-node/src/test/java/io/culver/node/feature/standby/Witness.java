package io.culver.node.feature.standby;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.owner.ShippedLog;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.EntryId;
import io.culver.model.MessageRow;
import io.culver.model.ModSeq;
import io.culver.model.Uidls;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.standby.store.LeftOut;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Remembers what users were told, and checks the invariants of ADR 0075 against it. */
final class Witness {
    private record Moment(Instant time, ModSeq seq, String picture, List<Object> record) {}

    private final WeakerRule rule;

    /** Of the present pair of sites, oldest first. */
    private final Map<AccountId, List<Moment>> moments = new LinkedHashMap<>();

    private final Map<String, Object> meanings = new HashMap<>();
    private final Map<String, MailProgram> programs = new HashMap<>();

    /** The acknowledged messages that nobody has deleted. */
    private final Map<String, AccountId> mail = new HashMap<>();

    /** The accounts that were deleted for good, which may have been before a pass. */
    private final Set<AccountId> erased = new HashSet<>();

    Witness(WeakerRule rule) {
        this.rule = rule;
    }

    void delivered(AccountId account, String text) {
        mail.put(text, account);
    }

    void expunged(String text) {
        mail.remove(text);
    }

    void deleted(AccountId account) {
        mail.values().removeIf(account::equals);
    }

    void erased(AccountId account) {
        erased.add(account);
    }

    void beginPair(SimulatedSite primary) {
        moments.clear();
        primary.accounts().forEach(it -> acknowledged(primary, it.account()));
    }

    private static List<Object> record(SimulatedSite site, AccountId account) {
        return List.of(
                site.accounts().stream()
                        .filter(it -> it.account().equals(account))
                        .map(DirectoryEntry::login)
                        .toList(),
                site.accounts().stream()
                        .filter(it -> it.account().equals(account))
                        .map(it -> it.hash().phc())
                        .toList(),
                site.raw.accounts().credentials().list(account),
                site.raw.accounts().registry().find("administrator", account.toString()));
    }

    void acknowledged(SimulatedSite site, AccountId account) {
        AccountState state = site.state(account);
        moments.computeIfAbsent(account, _ -> new ArrayList<>())
                .add(
                        new Moment(
                                site.clock.instant(),
                                state.seq(),
                                site.picture(account, state),
                                record(site, account)));
        Uidls uidls = site.core.mail().uidls().read(account);
        for (MailboxState mailbox : state.mailboxes()) {
            for (MessageRow it : SimulatedSite.rows(mailbox)) {
                String text = site.text(account, it.email());
                means(
                        account + " UID " + mailbox.name() + mailbox.uidValidity() + " " + it.uid(),
                        text);
                means(account + " email " + it.email(), text);
                if (mailbox.name().isInbox()) {
                    means(
                            account
                                    + " UIDL "
                                    + uidls.validityOf(it.uid(), mailbox.uidValidity())
                                    + " "
                                    + it.uid(),
                            text);
                }
            }
        }
        means(
                account + " mod-sequence " + state.seq(),
                site.raw.accountLog().head(account).orElseThrow().hash());
    }

    private void means(String number, Object meaning) {
        assertEquals(
                meanings.computeIfAbsent(number, _ -> meaning), meaning, "invariant 6: " + number);
    }

    private MailProgram program(AccountId account, MailboxState mailbox) {
        return programs.computeIfAbsent(account + " " + mailbox.name(), _ -> new MailProgram(rule));
    }

    void visit(SimulatedSite site, AccountId account) {
        AccountState state = site.state(account);
        state.mailboxes().forEach(it -> program(account, it).sync(state, it));
    }

    /** Invariants 1 and 2. */
    void checkCompleteness(SimulatedSite primary, SimulatedSite standby) {
        Optional<Instant> ofSite = standby.here.rows().completeness().time();
        moments.forEach((account, all) -> {
            Optional<LeftOut> named = standby.here.rows().leftOut(RecordKey.of(account));
            int before =
                    named.map(LeftOut::complete)
                            .orElse(ofSite)
                            .map(time ->
                                    (int) all.stream().filter(it -> it.time.isBefore(time)).count())
                            .orElse(0);
            if (before == 0
                    || erased.contains(account)
                    || primary.node.records().record(account).isEmpty()) {
                return;
            }
            assertTrue(standby.here.has(account), "invariant 2: no account " + account);
            AccountState state = standby.state(account);
            var _ = standby.texts(account, state);
            assertFalse(
                    all.get(before - 1).seq.isAfter(state.seq()),
                    "invariant 2: the log of " + account);
            if (named.isEmpty()) {
                checkPrefix(primary, standby, account);
                checkRecord(standby, account, all.subList(before - 1, all.size()));
            }
        });
    }

    private static void checkPrefix(
            SimulatedSite primary, SimulatedSite standby, AccountId account) {
        Head own = standby.raw.accountLog().head(account).orElseThrow();
        Head there = primary.raw.accountLog().head(account).orElseThrow();
        ShippedLog.Page page =
                primary.node
                        .owners()
                        .shipped(account)
                        .after(there, new EntryId(own.seq(), own.predecessor(account)));
        assertNotEquals(ShippedLog.Relation.FORKED, page.relation(), "invariant 1: no prefix");
    }

    private static void checkRecord(
            SimulatedSite standby, AccountId account, List<Moment> allowed) {
        List<Object> record = record(standby, account);
        boolean isRowNamed =
                standby.here
                        .rows()
                        .leftOut(
                                new RecordKey(
                                        RecordKey.Kind.REGISTRY,
                                        "administrator",
                                        account.toString()))
                        .isPresent();
        for (int field : IntStream.range(0, record.size() - (isRowNamed ? 1 : 0)).toArray()) {
            assertTrue(
                    allowed.stream().anyMatch(it -> it.record.get(field).equals(record.get(field))),
                    "invariant 2: field " + field + " of " + account);
        }
    }

    /** Invariants 3 and 4, for the moments between these times. Returns their number. */
    int checkPast(SimulatedSite standby, Instant from, Instant until) {
        int count = 0;
        for (var all : moments.entrySet()) {
            for (Moment it : all.getValue()) {
                if (it.time.isAfter(from) && it.time.isBefore(until)) {
                    count++;
                    AccountState then = standby.node.owners().shipped(all.getKey()).at(it.time);
                    assertEquals(
                            it.picture,
                            standby.picture(all.getKey(), then),
                            "invariants 3 and 4: " + it.time);
                }
            }
        }
        return count;
    }

    /** Invariants 5 and 6, once nothing is left to fetch. */
    void checkMail(SimulatedSite site) {
        mail.forEach((text, account) ->
                assertEquals(
                        1,
                        Collections.frequency(site.texts(account, site.state(account)), text),
                        "invariant 6: copies of " + text));
        checkViews(site);
    }

    void checkViews(SimulatedSite site) {
        for (DirectoryEntry it : site.accounts()) {
            AccountState state = site.state(it.account());
            state.mailboxes()
                    .forEach(mailbox ->
                            program(it.account(), mailbox).requireConverged(state, mailbox));
            assertEquals(List.of(), site.node.owners().verify(it.account()).differences());
        }
    }
}
