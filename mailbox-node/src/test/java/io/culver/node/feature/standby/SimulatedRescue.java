package io.culver.node.feature.standby;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Request;
import io.culver.model.AccountId;
import io.culver.model.AclEntry;
import io.culver.model.Actor;
import io.culver.model.AnnotationName;
import io.culver.model.GroupName;
import io.culver.model.MailboxName;
import io.culver.model.Octets;
import io.culver.model.Right;
import io.culver.model.RightsChange;
import io.culver.model.UidSet;
import io.culver.testkit.ManualClock;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * The rescue in a simulation: late, interrupted, and amid deletions. Each message must come once,
 * and nobody may read what they could read at neither site. A {@link WeakerRule} takes from the
 * sites what such a rescue would ignore.
 */
final class SimulatedRescue {
    private record Reading(AccountId user, String text) {}

    private static final MailboxName ARCHIVE = new MailboxName("Archive");

    private final SimulatedSite former;
    private final SimulatedSite primary;
    private final WeakerRule rule;
    private final Witness witness;
    private final RandomGenerator random;

    /** Second deliveries, and rescued messages that were deleted. */
    private final Set<String> unwanted = new HashSet<>();

    private String rightsBefore = "";

    SimulatedRescue(
            SimulatedSite former,
            SimulatedSite primary,
            WeakerRule rule,
            Witness witness,
            RandomGenerator random) {
        this.former = former;
        this.primary = primary;
        this.rule = rule;
        this.witness = witness;
        this.random = random;
    }

    /** A message as LMTP stores it. */
    static String traced(String id, String subject) {
        return "Return-Path: <>\r\nDelivered-To: ada\r\nReceived: from mta ([::1])\r\n\tby culver with LMTP id %s\r\n\tfor <ada>; today\r\nSubject: %s\r\n\r\nText\r\n"
                .formatted(id, subject);
    }

    private static List<AccountId> accounts(SimulatedSite site) {
        return site.accounts().stream().map(DirectoryEntry::account).toList();
    }

    void run(ManualClock clock, Predicate<Runnable> unkindly) {
        List<AccountId> common =
                accounts(primary).stream().filter(accounts(former)::contains).toList();
        common.stream().filter(_ -> random.nextInt(3) == 0).forEach(this::deliverTwice);
        common.stream().filter(_ -> random.nextInt(3) == 0).forEach(this::loseMove);
        if (common.size() > 1 && random.nextBoolean()) {
            loseAReader(common.getFirst(), common.getLast());
        }
        rightsBefore = rights(primary) + "\nat the former primary: " + rights(former);
        Set<Reading> allowed = readings(former, primary);
        allowed.addAll(readings(primary, former));
        common.stream().filter(_ -> random.nextBoolean()).forEach(this::expireMoved);
        common.forEach(this::weaken);
        if (random.nextInt(6) == 0) {
            clock.advance(Duration.ofDays(100));
            primary.sweep();
        }
        Set<String> before = new HashSet<>(texts());
        for (int left = random.nextInt(1, 4); left > 0; left--) {
            boolean isDone = unkindly.test(primary::rescue);
            check(allowed);
            accounts(primary).forEach(it -> deleteRescued(it, before));
            left = isDone ? 0 : left;
        }
        assertEquals(List.of(), primary.rescue());
        check(allowed);
    }

    private void loseMove(AccountId account) {
        MailboxState inbox = former.state(account).requireMailbox(MailboxName.INBOX);
        inbox.messages()
                .uids()
                .first()
                .ifPresent(it ->
                        former.execute(
                                account,
                                new Request.MoveMessages(inbox.id(), UidSet.of(it), ARCHIVE)));
    }

    /**
     * The guest reads here, and lacks either the right or the group there. Chance alone seldom
     * leads to that.
     */
    private void loseAReader(AccountId owner, AccountId guest) {
        Set<GroupName> team = Set.of(new GroupName("team"));
        boolean lacksRight = random.nextBoolean();
        primary.share(owner, ARCHIVE, "$team", "lr");
        primary.groups().replace(primary.here.entry(guest).orElseThrow(), team);
        former.share(owner, ARCHIVE, "$team", lacksRight ? "" : "lr");
        former.groups()
                .replace(former.here.entry(guest).orElseThrow(), lacksRight ? team : Set.of());
        String text = "Subject: " + random.nextLong();
        former.file(owner, ARCHIVE, text);
        witness.delivered(owner, text);
    }

    private void deliverTwice(AccountId account) {
        String subject = Long.toString(random.nextLong());
        UnaryOperator<String> form =
                it ->
                        rule == WeakerRule.RESCUE_BY_ALL_OCTETS
                                ? it.replace("Received", "Trace")
                                : it;
        String first = form.apply(traced("1", subject));
        String second = form.apply(traced("22", subject));
        former.deliver(account, first);
        primary.deliver(account, second);
        unwanted.add(first);
        if (random.nextBoolean()) {
            primary.expunge(account, second::equals);
        } else {
            witness.delivered(account, second);
        }
    }

    private static List<String> texts(SimulatedSite site, AccountId account, MailboxState mailbox) {
        return SimulatedSite.rows(mailbox).stream()
                .map(it -> site.text(account, it.email()))
                .toList();
    }

    private List<String> texts() {
        return accounts(primary).stream()
                .flatMap(it -> primary.texts(it, primary.state(it)).stream())
                .toList();
    }

    /** No user deletes them, so the witness still expects them. */
    private void expireMoved(AccountId account) {
        Set<String> moved =
                new HashSet<>(
                        texts(former, account, former.state(account).requireMailbox(ARCHIVE)));
        moved.retainAll(
                texts(primary, account, primary.state(account).requireMailbox(MailboxName.INBOX)));
        primary.expunge(account, moved::contains);
        if (rule == WeakerRule.RESCUE_WITHOUT_MOVES) {
            former.expunge(account, moved::contains);
        }
    }

    private void weaken(AccountId account) {
        if (rule == WeakerRule.RESCUE_BY_OWN_GROUPS) {
            former.groups()
                    .replace(
                            former.here.entry(account).orElseThrow(),
                            primary.groups().recorded(account));
        }
        if (rule == WeakerRule.RESCUE_BY_OWN_RIGHTS) {
            for (AclEntry it : primary.state(account).requireMailbox(ARCHIVE).acl().entries()) {
                former.execute(
                        account,
                        new Request.SetAcl(
                                ARCHIVE,
                                it.identifier(),
                                it.isNegative(),
                                new RightsChange.Replace(it.rights())));
            }
        }
    }

    private void deleteRescued(AccountId account, Set<String> before) {
        AccountState state = primary.state(account);
        List<String> chosen =
                primary.texts(account, state).stream()
                        .filter(it -> !before.contains(it) && random.nextInt(3) == 0)
                        .toList();
        if (chosen.isEmpty()) {
            return;
        }
        primary.expunge(account, chosen::contains);
        chosen.forEach(witness::expunged);
        unwanted.addAll(chosen);
        if (rule == WeakerRule.RESCUE_WITHOUT_RECORD) {
            Map<AnnotationName, Optional<Octets>> marks = new HashMap<>();
            state.annotations().values().keySet().forEach(it -> marks.put(it, Optional.empty()));
            if (!marks.isEmpty()) {
                primary.execute(
                        account,
                        new Request.Planned(
                                "forget",
                                it ->
                                        it.addRescued(
                                                new Request.SetMetadata(Optional.empty(), marks))));
                primary.node.owners().retention().dropPast(account);
            }
        }
    }

    /** A user whom the site lacks is in the groups that they have at the other one. */
    private static Set<Reading> readings(SimulatedSite site, SimulatedSite other) {
        Map<AccountId, Actor> guests = new HashMap<>();
        for (SimulatedSite it : List.of(other, site)) {
            accounts(it)
                    .forEach(user ->
                            guests.put(user, it.groups().withGroups(new Actor.Guest(user))));
        }
        Set<Reading> all = new HashSet<>();
        for (AccountId owner : accounts(site)) {
            for (MailboxState mailbox : site.state(owner).mailboxes()) {
                guests.forEach((user, guest) -> {
                    if (!user.equals(owner) && mailbox.acl().rightsOf(guest).contains(Right.READ)) {
                        texts(site, owner, mailbox).forEach(it -> all.add(new Reading(user, it)));
                    }
                });
            }
        }
        return all;
    }

    private void check(Set<Reading> allowed) {
        Set<String> met = new HashSet<>(unwanted);
        assertEquals(
                List.of(),
                texts().stream().filter(it -> !met.add(it)).toList(),
                "invariant 6: came a second time");
        Set<Reading> further = readings(primary, primary);
        further.removeAll(allowed);
        assertEquals(
                Set.of(),
                further,
                () ->
                        "invariant 6: new readers; before: "
                                + rightsBefore
                                + "; now: "
                                + rights(primary));
    }

    /** For the report of a failure. */
    private static String rights(SimulatedSite site) {
        var text = new StringBuilder();
        for (AccountId account : accounts(site)) {
            text.append("\n%s in %s".formatted(account, site.groups().recorded(account)));
            site.state(account).mailboxes().stream()
                    .filter(it -> !it.acl().entries().isEmpty())
                    .forEach(it -> text.append("\n  %s %s".formatted(it.name(), it.acl())));
        }
        return text.toString();
    }
}
