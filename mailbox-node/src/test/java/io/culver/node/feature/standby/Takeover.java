package io.culver.node.feature.standby;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.accounts.store.Registry;
import io.culver.accounts.store.SharingRecords;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.Right;
import io.culver.node.feature.standby.link.LinkFailure;
import io.culver.node.feature.standby.rescue.SiteRescue;
import io.culver.testkit.ManualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Two sites with Ada and Bob, for the tests of the rescue. */
abstract class Takeover {
    static final AccountId ADA = new AccountId(new UUID(1, 1));
    static final AccountId BOB = new AccountId(new UUID(2, 2));
    static final AccountId CY = new AccountId(new UUID(3, 3));
    static final LoginName BOBS = new LoginName("bob");
    static final MailboxName ARCHIVE = new MailboxName("Archive");
    static final GroupName TEAM = new GroupName("team");

    final ManualClock clock = new ManualClock();
    final List<String> commands = new ArrayList<>();
    final SimulatedSite old = new SimulatedSite(clock, 1);
    SimulatedSite next = new SimulatedSite(clock, 2);

    @BeforeEach
    void addAccounts() {
        clock.advance(Duration.ofDays(300));
        old.add(ADA, "ada");
        old.add(BOB, "bob");
    }

    @AfterEach
    void close() {
        old.close();
        next.close();
    }

    /** What the old site does afterwards is lost. */
    void takeOver() {
        next.follow(old, old.asPrimary.add("next"));
        force(next);
    }

    private void force(SimulatedSite standby) {
        clock.advance(Duration.ofSeconds(1));
        standby.catchUp();
        standby.asStandby.setPaused(true);
        standby.asStandby.force(false);
    }

    /** A third site takes over, and the second one is gone for good. */
    void takeOverAgain() {
        takeOverFromSecond().close();
    }

    /** A third site takes over. Returns the second one. */
    SimulatedSite takeOverFromSecond() {
        var third = new SimulatedSite(clock, 3);
        third.follow(next, next.asPrimary.add("third"));
        force(third);
        third.addresses.putAll(next.addresses);
        SimulatedSite second = next;
        next = third;
        return second;
    }

    long rescue() {
        commands.clear();
        SiteRescue.Sums sums = next.rescue(commands::add);
        assertEquals(0, sums.failed(), sums::toString);
        return sums.messages();
    }

    /** Cuts the link before such a call, after this many have passed. */
    void rescueUntil(String call, int passing) {
        var left = new AtomicInteger(passing);
        next.onLink =
                (name, _, made) -> {
                    if (name.equals("Primary." + call) && left.getAndDecrement() <= 0) {
                        throw new LinkFailure("cut");
                    }
                    return made.get();
                };
        assertThrows(LinkFailure.class, next::rescue);
        next.onLink = Hook.NONE;
    }

    /** Makes the next rescue begin anew, as that of another site does. */
    void forgetPosition() {
        Registry registry = next.raw.accounts().registry();
        var _ = registry.find("site-rescue", "rescue").map(registry::delete);
    }

    List<String> texts(AccountId account) {
        return next.texts(account, next.state(account));
    }

    /** Ada's mail in one mailbox. */
    List<String> in(String mailbox) {
        return next.state(ADA).mailbox(new MailboxName(mailbox)).stream()
                .flatMap(it -> SimulatedSite.rows(it).stream())
                .map(it -> next.text(ADA, it.email()))
                .toList();
    }

    /** What Bob finds and reads in other accounts. */
    List<String> readByBob() {
        Actor bob = next.groups().withGroups(new Actor.Guest(BOB));
        List<String> read = new ArrayList<>();
        for (SharingRecords.Owner owner : next.core.mail().identifiers().sharing(BOB).owners()) {
            next.state(owner.account()).mailboxes().stream()
                    .filter(it -> it.acl().rightsOf(bob).contains(Right.READ))
                    .flatMap(it -> SimulatedSite.rows(it).stream())
                    .forEach(it -> read.add(next.text(owner.account(), it.email())));
        }
        return read.stream().sorted().toList();
    }
}
