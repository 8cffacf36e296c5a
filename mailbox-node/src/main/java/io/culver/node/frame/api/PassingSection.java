package io.culver.node.frame.api;

import io.culver.storage.catalogue.SectionName;
import java.util.function.Consumer;

/**
 * A section with rows of tasks or files, which can depend on a master key. ADR 0132
 *
 * @param kind what a row stands for, as one word for the operator
 * @param deletion deletes a damaged row, with all that belongs to it
 */
public record PassingSection(
        String kind, SectionName name, Table<?> rows, Consumer<String> deletion) {}
