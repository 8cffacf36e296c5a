package io.culver.testkit;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Counts the calls of ports, by names such as {@code AccountLog.append}. Thread-safe. */
public final class CountedCalls {
    private final Map<String, Long> counts = new ConcurrentHashMap<>();

    /** The same port, with its calls counted. */
    public <T> T of(Class<T> type, T port) {
        InvocationHandler handler =
                (_, method, arguments) -> {
                    if (method.getName().equals("ownedBy")) { // a view, which calls no store
                        return of(type, type.cast(method.invoke(port, arguments)));
                    }
                    counts.merge(type.getSimpleName() + "." + method.getName(), 1L, Long::sum);
                    try {
                        return method.invoke(port, arguments);
                    } catch (InvocationTargetException e) {
                        throw Objects.requireNonNullElse(e.getCause(), e);
                    }
                };
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    /** The counts since the last call of this method. */
    @CanIgnoreReturnValue
    public Map<String, Long> take() {
        Map<String, Long> taken = new TreeMap<>();
        counts.keySet().forEach(name -> taken.put(name, counts.remove(name)));
        return taken;
    }
}
