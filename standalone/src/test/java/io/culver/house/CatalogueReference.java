package io.culver.house;

import io.culver.node.NodeCatalogue;
import io.culver.storage.catalogue.Bound;
import io.culver.storage.catalogue.Fate;
import io.culver.storage.catalogue.Secrecy;
import io.culver.storage.catalogue.Section;
import io.culver.storage.catalogue.StoredTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The tables of the manual that are generated from the catalogue. */
final class CatalogueReference {
    private static final List<StoredTable> TABLES = NodeCatalogue.ALL.tables();
    private static final List<Section> SECTIONS =
            NodeCatalogue.ALL.sections().stream()
                    .sorted(Comparator.comparing(Section::form))
                    .toList();
    private static final String FATE = "Whose | Standby | Pack, move | Rename | Erased | New life";

    private static final String SECRECY = "Encrypted with | Or readable, because";
    private static final String OF_ACCOUNT = "the account's key";
    private static final String OF_INSTALLATION = "the installation's key";

    private static final int ROW_WIDTH = 134;

    private CatalogueReference() {}

    /** The table with the name in its marker. */
    static String part(String name) {
        return switch (name) {
            case "table-bounds" ->
                    tables("Rows of a partition | Its tombstones", it -> cells(it.bound()));
            case "table-fates" -> tables(FATE, it -> cells(it.fate()));
            case "sections" -> sections("Name | Value", it -> it.key() + " | " + it.content());
            case "section-bounds" -> sections("Rows | Tombstones", it -> cells(it.bound()));
            case "section-fates" -> sections(FATE, it -> cells(it.fate()));
            case "table-holds" -> tables("Legal hold | Rescue", it -> holdAndRescue(it.fate()));
            case "section-holds" -> sections("Legal hold | Rescue", it -> holdAndRescue(it.fate()));
            case "table-secrecy" -> tables(SECRECY, it -> cells(it.secrecy(), keyOf(it)));
            case "section-secrecy" -> sections(SECRECY, it -> cells(it.secrecy(), keyOf(it)));
            case "encryption" -> encrypted() + "\n" + readable();
            default -> throw new IllegalArgumentException("the catalogue has no part " + name);
        };
    }

    private static String keyOf(StoredTable table) {
        if (table.secrecy().equals(Secrecy.BY_SECTION)) {
            return table.secrecy().what();
        }
        return keyOf(table.secrecy(), table.fate().holder() == Fate.Holder.ACCOUNT);
    }

    private static String keyOf(Section section) {
        return keyOf(section.secrecy(), section.isFoundByAccount());
    }

    private static String keyOf(Secrecy secrecy, boolean isOfAccount) {
        return switch (secrecy.key()) {
            case NONE -> "";
            case DATA_KEY -> isOfAccount ? OF_ACCOUNT : OF_INSTALLATION;
            case OWNERS_KEY -> "the account's key, or one that each rotation replaces";
            case HIDDEN_NAMES -> "a key that each rotation replaces";
        };
    }

    private static String cells(Secrecy secrecy, String key) {
        return key + " | " + secrecy.why();
    }

    /** Each declaration with its key. */
    private static Stream<Map.Entry<Secrecy, String>> declared() {
        return Stream.concat(
                TABLES.stream()
                        .filter(it -> !it.secrecy().equals(Secrecy.BY_SECTION))
                        .map(it -> Map.entry(it.secrecy(), keyOf(it))),
                SECTIONS.stream().map(it -> Map.entry(it.secrecy(), keyOf(it))));
    }

    private static String encrypted() {
        Map<String, Set<String>> byKey = new LinkedHashMap<>();
        for (Map.Entry<Secrecy, String> it : declared().toList()) {
            if (it.getKey().key() != Section.Key.NONE) {
                byKey.computeIfAbsent(it.getValue(), _ -> new LinkedHashSet<>())
                        .add(it.getKey().what());
            }
        }
        return markdown(
                "Encrypted | With",
                byKey.entrySet().stream()
                        .flatMap(it -> rows(it.getValue(), " | " + it.getKey()).stream()));
    }

    /** As few as fit the width of a page. */
    private static List<String> rows(Set<String> items, String end) {
        List<String> rows = new ArrayList<>();
        for (String item : items) {
            boolean fits = !rows.isEmpty() && (rows.getLast() + item + end).length() <= ROW_WIDTH;
            rows.add(fits ? rows.removeLast() + "; " + item : item);
        }
        return rows.stream().map(it -> it + end).toList();
    }

    private static String readable() {
        return markdown(
                "Still readable | Why",
                declared()
                        .map(Map.Entry::getKey)
                        .filter(it -> it.key() == Section.Key.NONE)
                        .map(it -> it.what() + " | " + it.why())
                        .distinct());
    }

    private static String tables(String header, Function<StoredTable, String> cells) {
        return markdown(
                "Table | " + header,
                TABLES.stream().map(it -> "`" + it.name() + "` | " + cells.apply(it)));
    }

    private static String sections(String header, Function<Section, String> cells) {
        return markdown(
                "Section | " + header,
                SECTIONS.stream().map(it -> "`" + it.form() + "` | " + cells.apply(it)));
    }

    private static String markdown(String header, Stream<String> rows) {
        String rule = "|" + header.replaceAll("[^|]+", "---") + "|\n";
        return "| "
                + header
                + " |\n"
                + rule
                + rows.map(it -> "| " + it + " |\n").collect(Collectors.joining());
    }

    private static String cells(Bound bound) {
        return bound.rows() + " | " + bound.tombstones();
    }

    private static String cells(Fate fate) {
        return String.join(
                " | ",
                word(fate.holder()),
                word(fate.standby()),
                word(fate.pack()),
                fate.rename(),
                fate.erasure().when(),
                fate.newLife());
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static String holdAndRescue(Fate fate) {
        return word(fate.hold()) + " | " + word(fate.rescue()).replace('_', ' ');
    }
}
