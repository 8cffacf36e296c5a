package io.culver.node.admin.encryption;

import io.culver.mailbox.store.KeyChain;
import io.culver.mailbox.store.PassingKeys;
import io.culver.node.frame.api.PassingSection;
import io.culver.node.frame.api.Table;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The rows of tasks and files that would be lost with a master key: those of release 0.7, and those
 * with its common key. ADR 0132
 *
 * @param isFinalized whether rows may get a format that 0.7 cannot read
 */
record DependentRows(PassingKeys keys, List<PassingSection> sections, boolean isFinalized) {
    /**
     * A row that is not damaged.
     *
     * @param label for the operator
     * @param isLocked whether this node lacks its key
     */
    record Row(String label, boolean isLocked) {}

    /**
     * Rewrites those that depend on a key other than the active one, as far as the release allows,
     * and deletes the damaged ones among them. Can be repeated.
     *
     * @return whether a row was rewritten, so that earlier backups have it with the older key
     */
    boolean convert(KeyChain chain) {
        return inAll(section ->
                        keys.dependentRows(section.name()).entrySet().stream()
                                .filter(it -> !it.getValue().equals(Set.of(chain.active())))
                                .map(it -> convert(section, it.getKey()))
                                .toList())
                .contains(true);
    }

    private boolean convert(PassingSection section, String name) {
        Optional<? extends Table.Scanned<?>> row = section.rows().inspect(name);
        if (row.filter(Table.Scanned::isDamaged).isPresent()) {
            section.deletion().accept(name);
        } else if (isFinalized && row.filter(it -> it.value().isPresent()).isPresent()) {
            section.rows().rewrite(name);
            return true;
        }
        return false;
    }

    List<Row> needing(String master) {
        return inAll(section ->
                keys.dependentRows(section.name()).entrySet().stream()
                        .filter(it -> it.getValue().contains(master))
                        .map(Map.Entry::getKey)
                        .flatMap(it -> section.rows().inspect(it).stream())
                        .filter(it -> !it.isDamaged())
                        .map(it -> new Row(section.label().apply(it.name()), it.value().isEmpty()))
                        .toList());
    }

    private <R> List<R> inAll(Function<PassingSection, List<R>> step) {
        return Walks.map(sections, step).stream().flatMap(List::stream).toList();
    }
}
