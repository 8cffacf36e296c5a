package io.culver.operations.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The objects of a mailbox node, by their types. It is complete before any operation runs. */
public final class Parts implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Parts.class);

    private final List<Object> all;
    private final List<AutoCloseable> own = new ArrayList<>();

    /**
     * @param given objects that others have made, and close
     */
    public Parts(List<Object> given) {
        all = new CopyOnWriteArrayList<>(given);
    }

    /** Adds an object. If it can be closed, it is when the node stops, before earlier ones. */
    public <T> T add(T part) {
        all.add(part);
        if (part instanceof AutoCloseable closeable) {
            own.addFirst(closeable);
        }
        return part;
    }

    /** The first object of this type, which must exist. */
    public <T> T get(Class<T> type) {
        return find(type).orElseThrow(() -> new IllegalStateException("the node has no " + type));
    }

    public <T> Optional<T> find(Class<T> type) {
        return all.stream().filter(type::isInstance).map(type::cast).findFirst();
    }

    @Override
    public void close() {
        for (AutoCloseable part : own) {
            try {
                part.close();
            } catch (Exception e) {
                log.atWarn().setCause(e).log("A part of the operations did not stop cleanly");
            }
        }
    }
}
