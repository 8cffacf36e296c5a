package io.culver.node.frame.access;

import static io.culver.storage.catalogue.Fate.Hold.IGNORED;
import static io.culver.storage.catalogue.Fate.Pack.CARRIED;
import static io.culver.storage.catalogue.Fate.Pack.DROPPED;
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

/** What the registry stores for administrators and the ways into an account. */
public final class AccessSections {
    public static final Section ADMINISTRATORS =
            new Section(
                    "administrator",
                    "login name",
                    "rights, domains, end, maker, SHA-256 of the token",
                    new Bound("all administrators", "those that were removed"),
                    Fate.ofInstallation(
                            SHIPPED,
                            AS_SETTING,
                            Erasure.byTopic("when removed; support with its account")),
                    Secrecy.ACCESS);

    static final Section LINKED_ACCOUNTS =
            new Section(
                    "administrator-account",
                    Section.ACCOUNT_ID,
                    "the account's role as an administrator or as support",
                    Bound.readByName("all administrators at most"),
                    Fate.ofAccount(
                            SHIPPED,
                            DROPPED,
                            IGNORED,
                            SKIPPED,
                            Erasure.byTopic("with the mail, after the role")),
                    Secrecy.ACCESS);

    static final Section ADMINISTRATORS_OF =
            new Section(
                    "administrators-of @DOMAIN 0",
                    "name and id",
                    "none: the index of a domain's administrators",
                    new Bound("those of the domain", "those that it has lost"),
                    Fate.ofDomain(SHIPPED, SKIPPED, Erasure.byTopic("with the administrator")),
                    Secrecy.ACCESS);

    public static final Section CONSOLE =
            new Section(
                    "console/ACCOUNT",
                    "id of a login",
                    "logins to the console",
                    new Bound("10", "the ended logins of one person"),
                    Fate.ofAccount(LOCAL, DROPPED, IGNORED, SKIPPED, Erasure.WITH_MAIL),
                    Secrecy.ACCESS);

    public static final Section LOGIN_LINKS =
            new Section(
                    "login-link-XYZ",
                    Section.ACCOUNT_ID,
                    "an unused login link",
                    Bound.readByName("N / 4,096"),
                    Fate.ofAccount(LOCAL, DROPPED, IGNORED, SKIPPED, Erasure.WITH_MAIL),
                    Secrecy.ACCESS);

    /** No journal: the name dates from a rule for standbys of 0.4, and is stored. */
    public static final Section DEMANDS =
            new Section(
                    "journal-demands-XYZ",
                    Section.ACCOUNT_ID,
                    "since when a new password or authentication is demanded; hashes of former passwords",
                    Bound.readByName("N / 4,096"),
                    Fate.ofAccount(SHIPPED, CARRIED, IGNORED, AS_SETTING, Erasure.WITH_MAIL),
                    Secrecy.encrypted("former passwords"));

    public static final List<Section> ALL =
            List.of(
                    ADMINISTRATORS,
                    LINKED_ACCOUNTS,
                    ADMINISTRATORS_OF,
                    CONSOLE,
                    LOGIN_LINKS,
                    DEMANDS);

    private AccessSections() {}
}
