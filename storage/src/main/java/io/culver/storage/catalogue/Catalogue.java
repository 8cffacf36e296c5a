package io.culver.storage.catalogue;

import java.util.List;
import java.util.Optional;

/** All tables, and all kinds of sections of the registry. */
public record Catalogue(List<StoredTable> tables, List<Section> sections) {
    public Catalogue {
        tables = List.copyOf(tables);
        sections = List.copyOf(sections);
    }

    /** The declaration of a stored section; absent for one of a later version. */
    public Optional<Section> find(String section) {
        return sections.stream().filter(it -> it.has(section)).findFirst();
    }

    /** The declaration of a section that is about to be written. */
    public Section require(String section) {
        return find(section)
                .orElseThrow(() ->
                        new IllegalStateException("no topic declares the section " + section));
    }

    /** Whether a standby gets a section. It writes no others for its primary. */
    public boolean isShipped(String section) {
        return find(section).filter(it -> it.fate().standby() == Fate.Standby.SHIPPED).isPresent();
    }
}
