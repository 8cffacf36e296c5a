package io.culver.operations.api;

import io.culver.accounts.directory.Accounts;
import io.culver.mailbox.owner.CallOrigin;
import io.culver.model.Origin;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What an operation works on: its caller, and the objects of a mailbox node by their types. */
public final class Services {
    private final Parts parts;
    private final Caller caller;
    private final List<Object> ofCall;

    public Services(Parts parts, Caller caller) {
        this(parts, caller, List.of());
    }

    private Services(Parts parts, Caller caller, List<Object> ofCall) {
        this.parts = parts;
        this.caller = caller;
        this.ofCall = ofCall;
    }

    public Caller caller() {
        return caller;
    }

    /** The same objects for another caller. */
    public Services as(Caller other) {
        return new Services(parts, other, ofCall);
    }

    /** With a further object, for one call. */
    public Services with(Object part) {
        return new Services(
                parts, caller, Stream.concat(Stream.of(part), ofCall.stream()).toList());
    }

    /** The object of this type, which the node must have. */
    public <T> T get(Class<T> type) {
        return find(type).orElseGet(() -> parts.get(type));
    }

    public <T> Optional<T> find(Class<T> type) {
        return ofCall.stream()
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .or(() -> parts.find(type));
    }

    /** Does work whose changes show the caller in the history of their accounts. */
    public <T> T onBehalf(Supplier<T> work) {
        return CallOrigin.during(origin(), work);
    }

    /** The caller as the history of an account records them. */
    public Origin origin() {
        return new Origin.Operator(
                caller.name(), caller.name().isPresent() && !caller.isAdministrator());
    }

    public Accounts accounts() {
        return get(Accounts.class);
    }
}
