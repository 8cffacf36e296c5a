package io.culver.house;

import io.culver.node.NodeCatalogue;
import io.culver.storage.catalogue.Bound;
import io.culver.storage.catalogue.Fate;
import io.culver.storage.catalogue.Section;
import io.culver.storage.catalogue.StoredTable;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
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
            default -> throw new IllegalArgumentException("the catalogue has no part " + name);
        };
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
