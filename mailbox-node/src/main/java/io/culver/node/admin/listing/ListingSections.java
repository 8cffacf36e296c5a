package io.culver.node.admin.listing;

import static io.culver.storage.catalogue.Fate.Hold.IGNORED;
import static io.culver.storage.catalogue.Fate.Pack.CARRIED;
import static io.culver.storage.catalogue.Fate.Pack.REBUILT;
import static io.culver.storage.catalogue.Fate.Rescue.AS_SETTING;
import static io.culver.storage.catalogue.Fate.Rescue.SKIPPED;
import static io.culver.storage.catalogue.Fate.Standby.SHIPPED;

import io.culver.storage.catalogue.Bound;
import io.culver.storage.catalogue.Erasure;
import io.culver.storage.catalogue.Fate;
import io.culver.storage.catalogue.Secrecy;
import io.culver.storage.catalogue.Section;
import java.util.List;

/** What the registry stores for people's names. */
public final class ListingSections {
    public static final Section PERSON =
            new Section(
                    "person-XYZ",
                    Section.ACCOUNT_ID,
                    "the person's name",
                    Bound.readByName("N / 4,096"),
                    Fate.ofAccount(SHIPPED, CARRIED, IGNORED, AS_SETTING, Erasure.WITH_MAIL),
                    Secrecy.encrypted("the person's name"));

    static final Section PEOPLE =
            new Section(
                    "people LETTERS PART",
                    "word, login name and account id",
                    "none: the index of all people",
                    new Bound(
                            "an eighth of the words in people's names that begin with two letters",
                            "former names"),
                    Fate.ofAccount(
                                    SHIPPED,
                                    REBUILT,
                                    IGNORED,
                                    SKIPPED,
                                    Erasure.byTopic("at the deletion"))
                            .onRename("rewritten"),
                    Secrecy.encrypted("the index of people").by(Section.Key.HIDDEN_NAMES));

    static final Section PEOPLE_OF =
            new Section(
                    "people-of @DOMAIN PART",
                    "word, login name and account id",
                    "none: the index of a domain's people",
                    new Bound(
                            "an eighth of the words in the names of the domain's people",
                            "former names"),
                    Fate.ofAccount(
                                    SHIPPED,
                                    REBUILT,
                                    IGNORED,
                                    SKIPPED,
                                    Erasure.byTopic("at the deletion"))
                            .onRename("rewritten"),
                    Secrecy.encrypted("the index of people").by(Section.Key.HIDDEN_NAMES));

    public static final List<Section> ALL = List.of(PERSON, PEOPLE, PEOPLE_OF);

    private ListingSections() {}
}
