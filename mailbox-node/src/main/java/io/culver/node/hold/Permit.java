package io.culver.node.hold;

import io.culver.node.hold.store.Matter;
import java.util.List;

/**
 * Allows one release, search or export.
 *
 * @param request its number in the matter
 * @param accounts sorted by id
 */
public record Permit(Matter matter, long request, List<Custodian> accounts) {}
