package io.culver.accounts.store;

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

/** The tables of accounts and their logins. */
public final class AccountTables {
    public static final List<StoredTable> ALL =
            List.of(
                    new StoredTable(
                            "login",
                            List.of("DIRECTORY", "ACCOUNT"),
                            new Bound("1", "1"),
                            Fate.ofAccount(
                                            SHIPPED,
                                            CARRIED,
                                            IGNORED,
                                            WITH_ACCOUNT,
                                            Erasure.byTopic("at the deletion"))
                                    .onRename("rewritten"),
                            Secrecy.DIRECTORY),
                    new StoredTable(
                            "account_name",
                            List.of("NAME"),
                            new Bound("1", "1"),
                            Fate.ofAccount(
                                            DERIVED,
                                            REBUILT,
                                            IGNORED,
                                            SKIPPED,
                                            Erasure.byTopic("at the deletion"))
                                    .onRename("rewritten"),
                            Secrecy.DIRECTORY),
                    new StoredTable(
                            "deleted_account",
                            List.of("DELETED_ACCOUNT"),
                            new Bound("1", "1"),
                            Fate.ofAccount(
                                    SHIPPED, STAYS, RETAINED, WITH_ACCOUNT, Erasure.WITH_LOG),
                            Secrecy.DIRECTORY),
                    new StoredTable(
                            "credential",
                            List.of("CREDENTIAL"),
                            new Bound(
                                    "the credentials of one account", "those that it has revoked"),
                            Fate.ofAccount(
                                    SHIPPED, CARRIED, IGNORED, WITH_ACCOUNT, Erasure.WITH_MAIL),
                            Secrecy.encrypted(
                                    "app passwords with their devices, and second factors")),
                    new StoredTable(
                            "login_history",
                            List.of("LOGINS"),
                            new Bound("1", "1"),
                            Fate.ofAccount(SHIPPED, CARRIED, EXPORTED, SKIPPED, Erasure.WITH_MAIL),
                            Secrecy.encrypted("addresses and programs of logins")),
                    new StoredTable(
                            "grant_key",
                            List.of("GRANT_KEY"),
                            new Bound("1", "1"),
                            Fate.ofInstallation(LOCAL, SKIPPED, Erasure.NAMES_NOBODY),
                            Secrecy.KEYS),
                    new StoredTable(
                            "session_end",
                            List.of("SESSION_END"),
                            new Bound(
                                    "one account's changes of credentials in a day",
                                    "the same of ten days"),
                            Fate.ofAccount(
                                    LOCAL,
                                    STAYS,
                                    IGNORED,
                                    SKIPPED,
                                    Erasure.byTopic("after two days at most")),
                            Secrecy.NUMBERS),
                    new StoredTable(
                            "shared_with",
                            List.of("SHARED_WITH"),
                            new Bound(
                                    "the shares or groups of a user; the users of a group; all groups",
                                    "those that have ended"),
                            Fate.ofAccount(
                                            SHIPPED,
                                            REBUILT,
                                            IGNORED,
                                            WITH_ACCOUNT,
                                            Erasure.leaves("a digest of each name"))
                                    .onRename("rewritten"),
                            Secrecy.NAMES),
                    new StoredTable(
                            "registry",
                            List.of("REGISTRY"),
                            new Bound("a section: see below", "see below"),
                            Fate.ofInstallation(
                                    SHIPPED, SKIPPED, Erasure.byTopic("as each section says")),
                            Secrecy.BY_SECTION));

    private AccountTables() {}
}
