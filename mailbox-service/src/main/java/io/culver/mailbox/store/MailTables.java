package io.culver.mailbox.store;

import static io.culver.storage.catalogue.Fate.Hold.EXPORTED;
import static io.culver.storage.catalogue.Fate.Hold.IGNORED;
import static io.culver.storage.catalogue.Fate.Hold.RETAINED;
import static io.culver.storage.catalogue.Fate.Pack.CARRIED;
import static io.culver.storage.catalogue.Fate.Pack.REBUILT;
import static io.culver.storage.catalogue.Fate.Pack.STAYS;
import static io.culver.storage.catalogue.Fate.Rescue.SKIPPED;
import static io.culver.storage.catalogue.Fate.Rescue.WITH_ACCOUNT;
import static io.culver.storage.catalogue.Fate.Standby.DERIVED;
import static io.culver.storage.catalogue.Fate.Standby.LOCAL;
import static io.culver.storage.catalogue.Fate.Standby.SHIPPED;

import io.culver.storage.catalogue.Bound;
import io.culver.storage.catalogue.Erasure;
import io.culver.storage.catalogue.Fate;
import io.culver.storage.catalogue.Secrecy;
import io.culver.storage.catalogue.StoredTable;
import java.util.List;

/** The tables of mail, and those of the store itself. */
public final class MailTables {
    public static final List<StoredTable> ALL =
            List.of(
                    new StoredTable(
                            "account_log",
                            List.of("LOG"),
                            new Bound(
                                    "5,600 entries; checkpoints trim them",
                                    "one range below the floor, where no read begins"),
                            Fate.ofAccount(
                                            SHIPPED,
                                            CARRIED,
                                            EXPORTED,
                                            WITH_ACCOUNT,
                                            Erasure.WITH_LOG)
                                    .inNewLife("skips numbers"),
                            Secrecy.alwaysEncrypted(
                                    "folders, keywords, annotations, Sieve scripts and signatures")),
                    new StoredTable(
                            "account_object",
                            List.of("OBJECT"),
                            new Bound(
                                    "a sixteenth of an account's checkpoints and archives",
                                    "the objects that its checkpoints have replaced"),
                            Fate.ofAccount(DERIVED, CARRIED, RETAINED, SKIPPED, Erasure.WITH_LOG)
                                    .inNewLife("new checkpoint"),
                            Secrecy.alwaysEncrypted(
                                    "folders, keywords, annotations, Sieve scripts and signatures")),
                    new StoredTable(
                            "message_meta",
                            List.of("META", "OVERVIEW"),
                            new Bound("256 messages", "256"),
                            Fate.ofAccount(
                                            SHIPPED,
                                            CARRIED,
                                            EXPORTED,
                                            WITH_ACCOUNT,
                                            Erasure.WITH_MAIL)
                                    .inNewLife("skips ids"),
                            Secrecy.alwaysEncrypted("messages with their headers")),
                    new StoredTable(
                            "slim_meta",
                            List.of(),
                            new Bound("256 messages", "256"),
                            Fate.ofAccount(DERIVED, REBUILT, RETAINED, SKIPPED, Erasure.WITH_MAIL)
                                    .inNewLife("skips ids"),
                            Secrecy.alwaysEncrypted("messages with their headers")),
                    new StoredTable(
                            "sort_keys",
                            List.of("SORT_KEYS"),
                            new Bound("256 messages", "256"),
                            Fate.ofAccount(DERIVED, REBUILT, RETAINED, SKIPPED, Erasure.WITH_MAIL)
                                    .inNewLife("skips ids"),
                            Secrecy.alwaysEncrypted("messages with their headers")),
                    new StoredTable(
                            "blob_chunk",
                            List.of("CHUNK"),
                            new Bound("64 chunks", "64"),
                            Fate.ofAccount(
                                    SHIPPED, CARRIED, EXPORTED, WITH_ACCOUNT, Erasure.WITH_MAIL),
                            Secrecy.alwaysEncrypted("messages with their headers")),
                    new StoredTable(
                            "thread_link",
                            List.of("THREAD_LINK"),
                            Bound.readByName("262,144 slots"),
                            Fate.ofAccount(DERIVED, REBUILT, RETAINED, SKIPPED, Erasure.WITH_LOG),
                            Secrecy.MESSAGE_IDS),
                    new StoredTable(
                            "index_manifest",
                            List.of("INDEX"),
                            new Bound("1", "1"),
                            Fate.ofAccount(
                                    DERIVED,
                                    REBUILT,
                                    IGNORED,
                                    SKIPPED,
                                    Erasure.byTopic("at the deletion")),
                            Secrecy.alwaysEncrypted("search indexes and their copies")),
                    new StoredTable(
                            "parcel",
                            List.of("PARCEL"),
                            new Bound(
                                    "the labels of one account",
                                    "its labels whose mail has expired"),
                            Fate.ofAccount(DERIVED, REBUILT, RETAINED, SKIPPED, Erasure.WITH_LOG),
                            Secrecy.alwaysEncrypted("the keys to mail in a bucket")),
                    new StoredTable(
                            "uidl",
                            List.of("UIDL"),
                            new Bound(
                                    "a page for 512 UIDs of one INBOX",
                                    "none until the pages are deleted together"),
                            Fate.ofAccount(SHIPPED, CARRIED, RETAINED, SKIPPED, Erasure.WITH_LOG)
                                    .inNewLife("extended"),
                            Secrecy.MESSAGE_IDS),
                    new StoredTable(
                            "retention",
                            List.of("RETENTION"),
                            new Bound("1", "1"),
                            Fate.ofAccount(
                                    SHIPPED, CARRIED, RETAINED, WITH_ACCOUNT, Erasure.WITH_LOG),
                            Secrecy.NUMBERS),
                    new StoredTable(
                            "expiry",
                            List.of("EXPIRY"),
                            new Bound("1", "1"),
                            Fate.ofAccount(
                                    SHIPPED, CARRIED, RETAINED, WITH_ACCOUNT, Erasure.WITH_LOG),
                            Secrecy.NUMBERS),
                    new StoredTable(
                            "log_position",
                            List.of("LOG_POSITION"),
                            new Bound(
                                    "a 1,024th of the accounts with news for a reader that has positions of its own",
                                    "about 64; then merged"),
                            Fate.ofAccount(
                                    SHIPPED,
                                    STAYS,
                                    IGNORED,
                                    SKIPPED,
                                    Erasure.byTopic("when it is next served")),
                            Secrecy.NUMBERS),
                    new StoredTable(
                            "event_position",
                            List.of("EVENT_POSITION"),
                            new Bound("1", "1, for three hours"),
                            Fate.ofAccount(SHIPPED, STAYS, RETAINED, SKIPPED, Erasure.WITH_LOG),
                            Secrecy.NUMBERS),
                    new StoredTable(
                            "home",
                            List.of(),
                            new Bound("1", "1"),
                            Fate.ofInstallation(LOCAL, SKIPPED, Erasure.NAMES_NOBODY),
                            Secrecy.SETTINGS),
                    new StoredTable(
                            "schema_version",
                            List.of(),
                            new Bound("1", "1"),
                            Fate.ofInstallation(LOCAL, SKIPPED, Erasure.NAMES_NOBODY),
                            Secrecy.NUMBERS));

    private MailTables() {}
}
