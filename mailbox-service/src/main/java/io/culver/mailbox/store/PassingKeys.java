package io.culver.mailbox.store;

import io.culver.storage.catalogue.SectionName;
import java.util.Map;
import java.util.Set;

/** What a rotation needs to know of the keys of tasks and files. ADR 0132 */
public interface PassingKeys {
    /**
     * The rows of a section that would be lost with a master key, by their names, each with that
     * key's fingerprint. If this node cannot open such a row, it can be any key that the node
     * lacks.
     */
    Map<String, Set<String>> dependentRows(SectionName section);

    /** Deletes the data key that only this master key opens. Can be repeated. */
    void delete(String master);
}
