package io.culver.mailbox.store;

import io.culver.model.Octets;
import java.util.Optional;

/**
 * The head of a log and the outline that is stored with it.
 *
 * @param outline may be that of an earlier head; absent if none was stored
 */
public record OutlinedHead(Head head, Optional<Octets> outline) {}
