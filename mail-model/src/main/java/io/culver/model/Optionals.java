package io.culver.model;

import java.util.Optional;
import java.util.function.Supplier;

/** Turns an expected failure into an absent value. Any other failure is thrown. */
public final class Optionals {
    private Optionals() {}

    /** Absent if the value cannot be built, which {@link IllegalArgumentException} reports. */
    public static <T> Optional<T> ifValid(Supplier<T> value) {
        try {
            return Optional.of(value.get());
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Absent if the request is refused with this error. */
    public static <T> Optional<T> unless(MailError error, Supplier<T> request) {
        return unless(error, error, request);
    }

    /** Absent if the request is refused with one of two errors. */
    public static <T> Optional<T> unless(MailError error, MailError other, Supplier<T> request) {
        try {
            return Optional.of(request.get());
        } catch (MailException refusal) {
            refusal.rethrowUnless(error, other);
            return Optional.empty();
        }
    }
}
