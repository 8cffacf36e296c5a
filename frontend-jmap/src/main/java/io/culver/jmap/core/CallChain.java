package io.culver.jmap.core;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/** What the calls of one request pass on to each other. For one thread. */
public final class CallChain {
    final Set<String> using = new HashSet<>();
    final ObjectNode created = Ijson.object();

    /** The arguments of an {@code Email/set} that follows the present call. */
    final Deque<ObjectNode> implicit = new ArrayDeque<>();

    /** Whether the present call has changed anything. */
    boolean hasChanged;

    public boolean uses(String capability) {
        return using.contains(capability);
    }

    /** Replaces a creation id. An unknown one stays, and names no object. RFC 8620 §5.3 */
    public String resolve(String id) {
        return id.startsWith("#") ? created.path(id.substring(1)).asString(id) : id;
    }

    /** RFC 8620 §5.4, RFC 8621 §7.5 */
    public void thenSetEmails(ObjectNode arguments) {
        implicit.add(arguments);
    }
}
