package io.culver.accounts.store;

import static io.culver.storage.catalogue.Fate.Hold.IGNORED;
import static io.culver.storage.catalogue.Fate.Hold.RETAINED;
import static io.culver.storage.catalogue.Fate.Pack.REBUILT;
import static io.culver.storage.catalogue.Fate.Rescue.AS_SETTING;
import static io.culver.storage.catalogue.Fate.Rescue.SKIPPED;
import static io.culver.storage.catalogue.Fate.Standby.DERIVED;
import static io.culver.storage.catalogue.Fate.Standby.SHIPPED;

import io.culver.storage.catalogue.Bound;
import io.culver.storage.catalogue.Erasure;
import io.culver.storage.catalogue.Fate;
import io.culver.storage.catalogue.Secrecy;
import io.culver.storage.catalogue.Section;
import java.util.List;

/** What the registry stores for domains, groups and names. */
public final class AccountSections {
    public static final Section DOMAINS =
            new Section(
                    "domains",
                    "domain",
                    "none",
                    new Bound("all domains", "those that were removed"),
                    Fate.ofDomain(SHIPPED, SKIPPED, Erasure.byTopic("by `domain remove`")),
                    Secrecy.NAMES);

    public static final Section LEDGER =
            new Section(
                    "domain DOMAIN",
                    "`ledger`",
                    "its settings, sums and reservations, framed as in `domain.proto`",
                    Bound.readByName("1"),
                    Fate.ofDomain(SHIPPED, AS_SETTING, Erasure.byTopic("by `domain remove`"))
                            .onRename("counted anew"),
                    Secrecy.SETTINGS);

    public static final Section MEMBER =
            new Section(
                    "domain-member ACCOUNT",
                    "domain",
                    "how the account was counted, framed as in `domain.proto`",
                    new Bound(
                            "1, and 2 during a renaming", "the domains that the account has left"),
                    Fate.ofAccount(SHIPPED, REBUILT, RETAINED, SKIPPED, Erasure.WITH_LOG)
                            .onRename("rewritten"),
                    Secrecy.NAMES);

    public static final Section DOMAIN_NAMES =
            new Section(
                    "domain-names PART DOMAIN",
                    "login name and account id",
                    "none; `PART` is the name's hash code modulo 32",
                    new Bound(
                            "a 32nd of the domain's accounts", "a 32nd of those that have left it"),
                    Fate.ofAccount(
                                    SHIPPED,
                                    REBUILT,
                                    IGNORED,
                                    SKIPPED,
                                    Erasure.byTopic("at the deletion"))
                            .onRename("rewritten"),
                    Secrecy.NAMES);

    public static final Section DOMAIN_INDEX =
            new Section(
                    "domain-index",
                    "`state`",
                    "how far the index of the domains' names is built",
                    new Bound("1", "none"),
                    Fate.ofInstallation(SHIPPED, SKIPPED, Erasure.NAMES_NOBODY),
                    Secrecy.NUMBERS);

    public static final Section QUOTAS =
            new Section(
                    "domain-quotas",
                    "`generation`",
                    "the number of changes of standard quotas",
                    new Bound("1", "none"),
                    Fate.ofInstallation(SHIPPED, SKIPPED, Erasure.NAMES_NOBODY),
                    Secrecy.NUMBERS);

    public static final Section GROUPS =
            new Section(
                    "groups PART",
                    "group",
                    "none: the index of all groups",
                    new Bound(
                            "a 32nd of the groups that ever had users", "those of removed domains"),
                    Fate.ofDomain(SHIPPED, SKIPPED, Erasure.byTopic("by `domain remove`")),
                    Secrecy.NAMES);

    public static final Section GROUPS_OF =
            new Section(
                    "groups-of @DOMAIN 0",
                    "group",
                    "none: the index of a domain's groups",
                    new Bound("those of the domain", "those of its former holder"),
                    Fate.ofDomain(SHIPPED, SKIPPED, Erasure.byTopic("by `domain remove`")),
                    Secrecy.NAMES);

    public static final Section GROUP_ADDRESSES =
            new Section(
                    "group-addresses @DOMAIN",
                    "address",
                    "the name of the group that gets its mail",
                    new Bound("5,000", "those that were removed"),
                    Fate.ofDomain(SHIPPED, AS_SETTING, Erasure.byTopic("by `domain remove`")),
                    Secrecy.NAMES);

    public static final Section ADDRESSES_OF =
            new Section(
                    "addresses-of GROUP",
                    "address",
                    "none: the index of a group's addresses",
                    new Bound("50", "those that were removed"),
                    Fate.ofDomain(SHIPPED, SKIPPED, Erasure.byTopic("by `domain remove`")),
                    Secrecy.NAMES);

    public static final Section SUSPENDED =
            new Section(
                    "suspended-domains",
                    "domain",
                    "none",
                    new Bound("10,000", "those that were resumed"),
                    Fate.ofDomain(SHIPPED, AS_SETTING, Erasure.byTopic("by `domain remove`")),
                    Secrecy.NAMES);

    public static final Section CHANGES =
            new Section(
                    "domain-changes",
                    "`suspensions`, `group-addresses`",
                    "the number of their changes",
                    Bound.readByName("2"),
                    Fate.ofInstallation(SHIPPED, SKIPPED, Erasure.NAMES_NOBODY),
                    Secrecy.NUMBERS);

    public static final Section NAMES_IN_USE =
            new Section(
                    "names",
                    "`in-use`",
                    "none: login names are recorded, for a receiver or a standby",
                    new Bound("1", "none"),
                    Fate.ofInstallation(DERIVED, SKIPPED, Erasure.NAMES_NOBODY),
                    Secrecy.NUMBERS);

    public static final Section NAMES =
            new Section(
                    "names/SLICE",
                    Section.ACCOUNT_ID,
                    "its login names with their times, as in `logins.proto`",
                    Bound.readByName("N / 1,024"),
                    Fate.ofAccount(DERIVED, REBUILT, RETAINED, SKIPPED, Erasure.WITH_LOG)
                            .onRename("adds the name"),
                    Secrecy.DIRECTORY);

    public static final Section INTENTS =
            new Section(
                    "intents/SLICE",
                    Section.ACCOUNT_ID,
                    "its unfinished operation, as in `intent.proto`",
                    new Bound("few", "about 64; then they are merged into one"),
                    Fate.ofAccount(
                            Fate.Standby.LOCAL,
                            Fate.Pack.STAYS,
                            IGNORED,
                            SKIPPED,
                            Erasure.byTopic("at the operation's end")),
                    Secrecy.WORK);

    public static final Section LEFT =
            new Section(
                    "journal-left-XYZ",
                    Section.ACCOUNT_ID,
                    "none: the LDAP directory no longer has the person",
                    Bound.readByName("such accounts / 4,096"),
                    Fate.ofAccount(SHIPPED, Fate.Pack.STAYS, IGNORED, SKIPPED, Erasure.WITH_MAIL),
                    Secrecy.NUMBERS);

    public static final Section LDAP_ENTRIES =
            new Section(
                    "journal-ldap-XYZ",
                    Section.ACCOUNT_ID,
                    "the ids of its LDAP entries in hexadecimal, with spaces between them",
                    Bound.readByName("such accounts / 4,096"),
                    Fate.ofAccount(SHIPPED, Fate.Pack.CARRIED, IGNORED, SKIPPED, Erasure.WITH_MAIL),
                    Secrecy.LINKS);

    public static final Section LDAP_HOLDERS =
            new Section(
                    "ldap-holders PART",
                    "digest of an LDAP entry's id",
                    "the id of the account that is linked to it",
                    Bound.readByName("entries that ever had an account / 4,096"),
                    Fate.ofInstallation(
                            Fate.Standby.LOCAL, SKIPPED, Erasure.leaves("a digest and an id")),
                    Secrecy.LINKS);

    public static final Section OIDC_SUBJECTS =
            new Section(
                    "journal-oidc-XYZ",
                    Section.ACCOUNT_ID,
                    "`DIGEST=DIGEST` of each OpenID issuer and its user's id",
                    Bound.readByName("such accounts / 4,096"),
                    Fate.ofAccount(SHIPPED, Fate.Pack.CARRIED, IGNORED, SKIPPED, Erasure.WITH_MAIL),
                    Secrecy.encrypted("links to OpenID users"));

    public static final Section UNCONFIRMED_GROUPS =
            new Section(
                    "unconfirmed-groups HASH",
                    Section.ACCOUNT_ID,
                    "the groups that LDAP or the provider has left out, and since when",
                    new Bound("such accounts of the last day / 1,024", "those of earlier days"),
                    Fate.ofAccount(
                            Fate.Standby.LOCAL,
                            Fate.Pack.STAYS,
                            IGNORED,
                            SKIPPED,
                            Erasure.WITH_MAIL),
                    Secrecy.NAMES);

    public static final Section FORMER =
            new Section(
                    "journal-former-XYZ",
                    Section.ACCOUNT_ID,
                    "none: the deleted account is of an earlier holder of its domain",
                    Bound.readByName("deleted accounts / 4,096"),
                    Fate.ofAccount(SHIPPED, Fate.Pack.DROPPED, RETAINED, SKIPPED, Erasure.WITH_LOG),
                    Secrecy.NUMBERS);

    public static final Section ALIASES_IN =
            new Section(
                    "journal-aliases PART DOMAIN",
                    "account id and alias",
                    "none: the index of other domains' aliases in it",
                    new Bound("a 32nd of such aliases in the domain", "those that were removed"),
                    Fate.ofDomain(SHIPPED, SKIPPED, Erasure.byTopic("with the alias")),
                    Secrecy.NAMES);

    public static final Section ENDED =
            new Section(
                    "journal-ended PART",
                    "digest of a domain or a group",
                    "when it was last erased, or a group last gained or lost users, in ISO 8601",
                    Bound.readByName("erased domains, and a few for each group / 256"),
                    Fate.ofInstallation(SHIPPED, SKIPPED, Erasure.leaves("a digest")),
                    Secrecy.NUMBERS);

    public static final Section MTA_LOGINS =
            new Section(
                    "mta-logins PART",
                    "digest of a login name",
                    "digests of the clients, accounts and credentials of its last 32 logins at the MTA",
                    Bound.readByName("names that have sent mail / 4,096"),
                    Fate.ofInstallation(Fate.Standby.LOCAL, SKIPPED, Erasure.leaves("digests")),
                    Secrecy.encrypted("logins at the MTA").by(Section.Key.OWNERS_KEY));

    public static final Section DELETED_AT =
            new Section(
                    "journal-deleted-XYZ",
                    Section.ACCOUNT_ID,
                    "when the primary deleted it, if it had aliases or shares",
                    Bound.readByName("deleted accounts / 4,096"),
                    Fate.ofAccount(SHIPPED, Fate.Pack.STAYS, IGNORED, SKIPPED, Erasure.WITH_MAIL),
                    Secrecy.NUMBERS);

    public static final Section DELETED_AS =
            new Section(
                    "deleted-as ID",
                    "id of an account",
                    "none: on Cassandra, the index of deleted accounts; `ID` is a digest of a name",
                    new Bound("the deleted accounts that had one name", "those that were removed"),
                    Fate.ofInstallation(
                            DERIVED, SKIPPED, Erasure.byTopic("with the record of the deletion")),
                    Secrecy.NUMBERS);

    public static final Section DELETED_IN =
            new Section(
                    "deleted-in ID",
                    "id of an account",
                    "none: the same by domain; `ID` is a digest of a domain and one of 32 parts",
                    new Bound("a domain's deleted accounts / 32", "those that were removed"),
                    Fate.ofInstallation(
                            DERIVED, SKIPPED, Erasure.byTopic("with the record of the deletion")),
                    Secrecy.NUMBERS);

    public static final List<Section> ALL =
            List.of(
                    DOMAINS,
                    LEDGER,
                    MEMBER,
                    DOMAIN_NAMES,
                    DOMAIN_INDEX,
                    QUOTAS,
                    GROUPS,
                    GROUPS_OF,
                    GROUP_ADDRESSES,
                    ADDRESSES_OF,
                    SUSPENDED,
                    CHANGES,
                    NAMES_IN_USE,
                    NAMES,
                    INTENTS,
                    DELETED_AS,
                    DELETED_IN,
                    FORMER,
                    LEFT,
                    LDAP_ENTRIES,
                    LDAP_HOLDERS,
                    OIDC_SUBJECTS,
                    UNCONFIRMED_GROUPS,
                    ALIASES_IN,
                    ENDED,
                    MTA_LOGINS,
                    DELETED_AT);

    private AccountSections() {}
}
