package io.culver.node.feature.hold.store;

import java.time.Instant;

/**
 * An order or a lawsuit for which accounts are kept. It exists as long as one of its holds does.
 *
 * @param id 16 hexadecimal digits, which stay when an account moves
 */
public record Matter(String id, MatterName name, Instant opened) {}
