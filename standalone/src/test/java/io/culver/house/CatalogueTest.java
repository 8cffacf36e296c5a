package io.culver.house;

import static io.culver.storage.catalogue.Fate.Hold.IGNORED;
import static io.culver.storage.catalogue.Fate.Rescue.SKIPPED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.node.NodeCatalogue;
import io.culver.node.feature.standby.store.SettingRow;
import io.culver.storage.catalogue.Bound;
import io.culver.storage.catalogue.Catalogue;
import io.culver.storage.catalogue.Erasure;
import io.culver.storage.catalogue.Fate;
import io.culver.storage.catalogue.Secrecy;
import io.culver.storage.catalogue.Section;
import io.culver.storage.catalogue.StoredTable;
import io.culver.storage.embedded.ColumnFamily;
import io.culver.storage.embedded.SmallTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Nothing is stored without a declaration. */
class CatalogueTest {
    private static final Catalogue CATALOGUE = NodeCatalogue.ALL;

    /** The journals of events, and the rows that belong to them. */
    private static final Set<String> JOURNALS =
            Set.of(
                    "journal-loss",
                    "journal-pages RECEIVER",
                    "journal-receivers PART",
                    "journal-sent RECEIVER");

    /** No journals: a standby of 0.4 took no other new names. They are stored, and so they stay. */
    private static final Set<String> MISNAMED =
            Set.of(
                    "journal-access ACCOUNT",
                    "journal-aliases PART DOMAIN",
                    "journal-deleted-XYZ",
                    "journal-demands-XYZ",
                    "journal-ended PART",
                    "journal-former-XYZ",
                    "journal-ldap-XYZ",
                    "journal-left-XYZ",
                    "journal-oidc-XYZ",
                    "journal-senders-XYZ");

    @Test
    void declaresEachTableOfCassandra() throws IOException {
        assertEquals(
                inSources("CREATE TABLE IF NOT EXISTS (\\w+)", "storage"),
                CATALOGUE.tables().stream().map(StoredTable::name).sorted().toList());
    }

    @Test
    void declaresEachTableOfTheEmbeddedStore() {
        Stream<String> families =
                Stream.of(ColumnFamily.values())
                        .filter(it -> it != ColumnFamily.DEFAULT)
                        .map(ColumnFamily::name);
        assertEquals(
                Stream.concat(families, Stream.of(SmallTable.values()).map(SmallTable::name))
                        .sorted()
                        .toList(),
                CATALOGUE.tables().stream()
                        .flatMap(it -> it.embedded().stream())
                        .sorted()
                        .toList());
    }

    @Test
    void hasEachSectionThatATopicDeclares() throws IOException {
        assertEquals(
                inSources(
                        "new Section\\(\\s*\"([^\"]+)\"",
                        "accounts",
                        "mailbox-service",
                        "mailbox-node",
                        "standalone"),
                CATALOGUE.sections().stream().map(Section::form).sorted().toList(),
                "NodeCatalogue must list each section");
    }

    @Test
    void noNameFitsTwoSections() {
        for (Section section : CATALOGUE.sections()) {
            assertEquals(
                    List.of(section),
                    CATALOGUE.sections().stream().filter(it -> it.has(example(section))).toList());
        }
    }

    @Test
    void onlyAJournalIsNamedSo() {
        assertEquals(
                JOURNALS,
                CATALOGUE.sections().stream()
                        .map(Section::form)
                        .filter(it -> it.startsWith("journal-") && !MISNAMED.contains(it))
                        .collect(Collectors.toSet()),
                "name a new section for what it holds");
    }

    @Test
    void sectionsKeepTheirStoredNames() {
        assertTrue(CATALOGUE.sections().stream().map(Section::form).toList().containsAll(MISNAMED));
    }

    @Test
    void refusesAFateThatCannotBeCarriedOut() {
        Bound bound = Bound.readByName("1");
        Fate carried =
                Fate.ofAccount(
                        Fate.Standby.LOCAL, Fate.Pack.CARRIED, IGNORED, SKIPPED, Erasure.WITH_MAIL);
        Fate ofDomain = Fate.ofDomain(Fate.Standby.LOCAL, SKIPPED, Erasure.WITH_DOMAIN);

        assertThrows(
                IllegalArgumentException.class,
                () -> new Section("toy", "login name", "a toy", bound, carried));
        assertThrows(
                IllegalArgumentException.class,
                () -> new Section("toy", "domain", "a toy", bound, ofDomain));
    }

    @Test
    void anAccountsRowsGetItsOwnKeyOrSayWhyNot() {
        for (Section section : CATALOGUE.sections()) {
            boolean isShredded =
                    section.isFoundByAccount() || section.encryption() != Section.Key.DATA_KEY;
            assertTrue(
                    isShredded || section.fate().holder() != Fate.Holder.ACCOUNT,
                    section + " would get the installation's key, which no erasure reaches");
        }
        assertThrows(IllegalArgumentException.class, () -> Secrecy.readable("toys", " "));
    }

    private static String example(Section section) {
        return section.form().replaceAll("[A-Z]+", "123");
    }

    /** The first group of each match in the product's sources, sorted. */
    private static List<String> inSources(String regex, String... modules) throws IOException {
        Pattern pattern = Pattern.compile(regex);
        List<String> found = new ArrayList<>();
        for (String module : modules) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main"))) {
                for (Path file :
                        files.filter(it -> it.toString().matches(".*\\.(java|cql)")).toList()) {
                    pattern.matcher(Files.readString(file))
                            .results()
                            .forEach(it -> found.add(it.group(1)));
                }
            }
        }
        return found.stream().sorted().toList();
    }

    @Test
    void aRescueComparesEachDeclaredSetting() {
        assertEquals(
                NodeCatalogue.ALL.sections().stream()
                        .filter(it -> it.fate().rescue() == Fate.Rescue.AS_SETTING)
                        .collect(Collectors.toSet()),
                Stream.of(SettingRow.values())
                        .flatMap(it -> it.sections().stream())
                        .collect(Collectors.toSet()));
    }
}
