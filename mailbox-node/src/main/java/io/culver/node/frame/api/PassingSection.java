package io.culver.node.frame.api;

import io.culver.storage.catalogue.SectionName;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * A section with rows of tasks or files, which can depend on a master key. ADR 0132
 *
 * @param label names a row for the operator
 * @param deletion deletes a damaged row, with all that belongs to it
 */
public record PassingSection(
        SectionName name, Table<?> rows, UnaryOperator<String> label, Consumer<String> deletion) {}
