package io.culver.node.feature.hold;

import io.culver.node.feature.hold.store.Matter;
import java.util.List;

/**
 * Allows one release, search or export.
 *
 * @param request its number in the matter
 * @param accounts sorted by id
 */
public record Permit(Matter matter, long request, List<Custodian> accounts) {}
