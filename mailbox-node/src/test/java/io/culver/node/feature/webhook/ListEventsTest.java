package io.culver.node.feature.webhook;

import static io.culver.node.feature.webhook.EventNode.told;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.MailboxServiceConfig;
import io.culver.mailbox.contents.Upload;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.AccountUse;
import io.culver.model.EmailId;
import io.culver.model.Flag;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.model.Uid;
import io.culver.model.login.LoginAlarm;
import io.culver.node.feature.webhook.feed.EventLimits;
import io.culver.node.frame.api.Pages;
import io.culver.node.frame.api.PrivateText;
import io.culver.testkit.ManualClock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which events a change has. */
class ListEventsTest {
    private final ManualClock clock = new ManualClock();
    private final Store store = MemoryStore.open();
    private final EventNode node = new EventNode(store, clock);
    private final AccountId ada = node.add("ada@a.example");

    @AfterEach
    void stop() {
        node.close();
    }

    private List<Event> all() {
        return node.list("ada@a.example", Optional.empty(), false);
    }

    private ListEvents since(long number, Optional<String> after, int limit) {
        return new ListEvents(
                new LoginName("ada@a.example"),
                Optional.of(number),
                false,
                after,
                Optional.of(limit));
    }

    @Test
    void anArrivalHasSenderSubjectSizeAndMailbox() {
        String subject = "=?utf-8?q?Gr=C3=BC=C3=9Fe?= <b>\"";
        node.deliver(ada, subject);

        Event event = all().getFirst();

        assertEquals(
                new Event.Message(
                        MailboxName.INBOX,
                        node.mailbox(ada, "INBOX").uidValidity().value(),
                        1,
                        new EmailId(1),
                        EventNode.message(subject).length,
                        List.of(),
                        Optional.of(true),
                        Optional.of(new PrivateText("eve@example.com")),
                        Optional.of(new PrivateText("Grüße <b>\"")),
                        Optional.empty(),
                        Optional.empty()),
                event.message().orElseThrow());
        assertEquals(clock.instant(), event.time());
        assertEquals(node.owners().lastChange(ada).value(), event.number());
        assertEquals(List.of(event), all(), "the same each time, with its id");
    }

    @Test
    void aLongSubjectIsCut() {
        node.deliver(ada, "😀".repeat(EventLimits.TEXT_LENGTH + 1));

        assertEquals(
                List.of("ada@a.example " + "😀".repeat(EventLimits.TEXT_LENGTH)),
                EventNode.subjects(all()));
    }

    @Test
    void eachChangeOfAMessageIsAnEvent() {
        node.deliver(ada, "one", "two");
        node.flag(ada, "INBOX", Flag.SEEN);
        node.copy(ada, "INBOX", "Sent");
        node.move(ada, "Sent", "Trash");
        node.empty(ada, "Trash");
        node.execute(ada, new Request.RenameMailbox(MailboxName.INBOX, new MailboxName("Old")));
        Upload upload =
                node.appends()
                        .beginReplace(
                                AccountUse.own(ada),
                                EventNode.newAttempt(),
                                node.mailbox(ada, "Old").id(),
                                new Uid(1),
                                new MailboxName("Drafts"));
        EventNode.write(upload, "three");
        upload.commit();
        node.execute(ada, new Request.DeleteMailbox(new MailboxName("Old")));

        List<Event> events = all();

        assertEquals(
                List.of(
                        "arrived INBOX 1",
                        "arrived INBOX 2",
                        "flagged INBOX 1",
                        "flagged INBOX 2",
                        "copied Sent 1",
                        "copied Sent 2",
                        "moved Trash 1",
                        "moved Trash 2",
                        "deleted Trash 1",
                        "deleted Trash 2",
                        "moved Old 1",
                        "moved Old 2",
                        "arrived Drafts 1",
                        "deleted Old 1",
                        "deleted Old 2"),
                told(events));
        assertEquals(
                Optional.of(new Event.ChangedFlags(List.of("\\Seen"), List.of())),
                events.get(2).flags());
        assertEquals(new MailboxName("Sent"), events.get(7).from().orElseThrow().mailbox());
        assertEquals(Optional.of(false), events.get(12).message().orElseThrow().delivered());
        assertEquals(events.size(), events.stream().map(Event::id).distinct().count());
    }

    @Test
    void anAccountBecomesNearlyFullOnceUntilItHasRoomAgain() {
        node.execute(
                ada,
                new Request.SetQuota(Map.of(QuotaResource.MESSAGE, new QuotaSetting.AtMost(10))));
        for (int i = 0; i < 10; i++) {
            node.deliver(ada, "mail");
        }
        node.empty(ada, "INBOX");
        node.deliver(ada, "one", "two");
        node.execute(
                ada,
                new Request.SetQuota(Map.of(QuotaResource.MESSAGE, new QuotaSetting.AtMost(2))));

        assertEquals(
                List.of(
                        new Event.QuotaLevel(QuotaResource.MESSAGE, 9, 10),
                        new Event.QuotaLevel(QuotaResource.MESSAGE, 2, 2)),
                all().stream().flatMap(it -> it.quota().stream()).toList());
        assertEquals(
                List.of("arrived INBOX 9", "quota", "arrived INBOX 10"),
                told(all()).subList(8, 11));
    }

    @Test
    void pagesOfAnySizeHaveTheSameEvents() {
        node.execute(
                ada,
                new Request.SetQuota(Map.of(QuotaResource.MESSAGE, new QuotaSetting.AtMost(6))));
        node.deliver(ada, "1", "2", "3", "4", "5", "6");
        node.move(ada, "INBOX", "Trash");

        for (int limit = 1; limit <= 14; limit++) {
            assertEquals(
                    all(),
                    Pages.joined(since(0, Optional.empty(), limit), node::run).events(),
                    "pages of " + limit);
        }
        assertEquals(13, all().size());
    }

    @Test
    void aClientResumesAtTheNumberOfItsLastPage() {
        node.deliver(ada, "one");
        long known = node.run(since(0, Optional.empty(), 100)).upTo();
        assertEquals(List.of(), node.run(since(known, Optional.empty(), 100)).events());

        node.deliver(ada, "two");

        assertEquals(
                List.of("arrived INBOX 2"),
                told(node.run(since(known, Optional.empty(), 100)).events()));
    }

    @Test
    void refusesNumbersThatItCannotServe() {
        node.deliver(ada, "one");
        node.empty(ada, "INBOX");
        long last = node.owners().lastChange(ada).value();
        assertEquals(
                MailError.INVALID,
                assertThrows(
                                MailException.class,
                                () -> node.run(since(last + 1, Optional.empty(), 1)))
                        .error());
        assertEquals(
                MailError.INVALID,
                assertThrows(MailException.class, () -> node.run(since(0, Optional.of("x"), 1)))
                        .error());

        clock.advance(MailboxServiceConfig.RETENTION.plusDays(1));
        assertTrue(node.owners().retention().sweep(ada));
        node.deliver(ada, "two");

        assertEquals(
                "the events up to number %s are beyond the retention; those since it can be listed"
                        .formatted(last),
                assertThrows(MailException.class, () -> node.run(since(1, Optional.empty(), 1)))
                        .getMessage());
        assertEquals(
                List.of("arrived INBOX 2"),
                told(node.run(since(last, Optional.empty(), 100)).events()));
        assertEquals(List.of("arrived INBOX 2"), told(all()));
    }

    @Test
    void alarmsHaveNumbersOfTheirOwn() {
        node.raiseAlarm("ada@a.example", 1);
        node.raiseAlarm("ada@a.example", 2);

        List<Event> alarms = node.list("ada@a.example", Optional.of(1L), true);

        assertEquals(List.of(2L), alarms.stream().map(Event::number).toList());
        assertEquals(
                new Event.Alarm(
                        LoginAlarm.Kind.LOGIN_AFTER_GUESSES,
                        "2001:db8:2:0:0:0:0:1",
                        Optional.empty(),
                        20,
                        Optional.empty()),
                alarms.getFirst().alarm().orElseThrow());
        assertEquals(Event.Source.LOGINS, alarms.getFirst().source());
    }
}
