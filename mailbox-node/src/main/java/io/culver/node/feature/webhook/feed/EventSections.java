package io.culver.node.feature.webhook.feed;

import static io.culver.storage.catalogue.Fate.Rescue.AS_SETTING;
import static io.culver.storage.catalogue.Fate.Rescue.SKIPPED;
import static io.culver.storage.catalogue.Fate.Standby.LOCAL;
import static io.culver.storage.catalogue.Fate.Standby.SHIPPED;

import io.culver.storage.catalogue.Bound;
import io.culver.storage.catalogue.Erasure;
import io.culver.storage.catalogue.Fate;
import io.culver.storage.catalogue.Secrecy;
import io.culver.storage.catalogue.Section;
import java.util.List;

/** What the registry stores for receivers of events. */
public final class EventSections {
    public static final Section EARLIER_RECEIVERS =
            new Section(
                    "receiver",
                    "name and domain",
                    "a receiver with positions of its own, as in `receivers.proto`",
                    new Bound("100", "those that were removed"),
                    Fate.ofDomain(SHIPPED, AS_SETTING, Erasure.byTopic("by `domain remove`")),
                    Secrecy.SETTINGS);

    public static final Section RECEIVERS =
            new Section(
                    "receivers-of @DOMAIN",
                    "name and domain; `@generation`",
                    "a receiver with shared positions; `DOMAIN` is empty for all domains",
                    new Bound("4", "those that the domain has removed"),
                    Fate.ofDomain(SHIPPED, AS_SETTING, Erasure.byTopic("by `domain remove`")),
                    Secrecy.SETTINGS);

    public static final Section DOMAINS =
            new Section(
                    "receiver-domains PART",
                    "domain",
                    "none: it has had a receiver",
                    new Bound("a 32nd of the domains that ever had a receiver", "removed domains"),
                    Fate.ofDomain(SHIPPED, SKIPPED, Erasure.byTopic("by `domain remove`")),
                    Secrecy.NAMES);

    public static final Section COMMON_ERRORS =
            new Section(
                    "receiver-error",
                    "number of a receiver",
                    "its last error",
                    Bound.readByName("104"),
                    Fate.ofInstallation(LOCAL, SKIPPED, Erasure.byTopic("with the receiver")),
                    Secrecy.SETTINGS);

    public static final Section ERRORS =
            new Section(
                    "receiver-error @DOMAIN",
                    "number of a receiver",
                    "its last error",
                    Bound.readByName("4"),
                    Fate.ofDomain(LOCAL, SKIPPED, Erasure.byTopic("with the receiver")),
                    Secrecy.SETTINGS);

    public static final Section JOURNAL =
            new Section(
                    "journal-pages RECEIVER",
                    "page",
                    "the journal of events of accounts, their access, and tasks",
                    new Bound("4,001, as a ring", "a 25th of the events that have expired"),
                    Fate.ofDomain(
                                    SHIPPED,
                                    SKIPPED,
                                    Erasure.byTopic("after 30 days, or with the receiver"))
                            .onRename("old name")
                            .inNewLife("numbers skip"),
                    Secrecy.alwaysEncrypted("events of accounts"));

    public static final Section SENT =
            new Section(
                    "journal-sent RECEIVER",
                    "fixed",
                    "how far that journal was sent",
                    Bound.readByName("1"),
                    Fate.ofDomain(SHIPPED, SKIPPED, Erasure.byTopic("with the receiver")),
                    Secrecy.NUMBERS);

    public static final Section JOURNALS =
            new Section(
                    "journal-receivers PART",
                    "receiver",
                    "none: it has a journal",
                    new Bound(
                            "a quarter of the receivers that chose accounts or tasks",
                            "those that were removed"),
                    Fate.ofDomain(SHIPPED, SKIPPED, Erasure.byTopic("with the receiver")),
                    Secrecy.SETTINGS);

    public static final Section LOSS =
            new Section(
                    "journal-loss",
                    "fixed",
                    "when the store last lost changes, after which journals skip numbers",
                    Bound.readByName("1"),
                    Fate.ofInstallation(SHIPPED, SKIPPED, Erasure.NAMES_NOBODY)
                            .inNewLife("written anew"),
                    Secrecy.NUMBERS);

    public static final List<Section> ALL =
            List.of(
                    EARLIER_RECEIVERS,
                    RECEIVERS,
                    DOMAINS,
                    COMMON_ERRORS,
                    ERRORS,
                    JOURNAL,
                    SENT,
                    JOURNALS,
                    LOSS);

    private EventSections() {}
}
