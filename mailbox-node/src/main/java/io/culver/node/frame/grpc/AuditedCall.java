package io.culver.node.frame.grpc;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.MailException;
import io.culver.node.frame.api.Audit;
import io.culver.node.frame.api.Caller;
import io.grpc.Context;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** One call, from the check of its token to its line in the audit log. */
final class AuditedCall {
    /**
     * Of a refusal's text, which may quote an argument. Each takes up to 9 of the 8,192 octets that
     * trailers can have.
     */
    private static final int TEXT_LENGTH = 800;

    private final Supplier<Caller> authentication;
    private final AtomicBoolean isLogged = new AtomicBoolean();
    private volatile Caller caller;
    private volatile Audit audit;

    /**
     * @param authentication returns the caller, or fails
     */
    AuditedCall(
            Audit announced, Optional<InetSocketAddress> client, Supplier<Caller> authentication) {
        this.audit = announced;
        this.caller = Caller.NOBODY.at(client);
        this.authentication = authentication;
    }

    Caller authenticate() {
        caller = authentication.get().at(caller.address());
        return caller;
    }

    void name(Audit known) {
        audit = known;
    }

    /** Runs a step. If it fails, that is the end of the call. */
    @CanIgnoreReturnValue
    <T> T step(Supplier<T> work) {
        try {
            return work.get();
        } catch (MailException refusal) {
            end(refusal.error().name());
            throw shortened(refusal);
        } catch (RuntimeException e) {
            end(Context.current().isCancelled() ? "CANCELLED" : "INTERNAL");
            throw e;
        }
    }

    /** Keeps the end, too, where the reason often is. */
    private static MailException shortened(MailException refusal) {
        String text = String.valueOf(refusal.getMessage());
        return text.length() <= TEXT_LENGTH
                ? refusal
                : refusal.withText(
                        text.substring(0, TEXT_LENGTH / 2)
                                + "..."
                                + text.substring(text.length() - TEXT_LENGTH / 2));
    }

    /**
     * @param reason empty after a success
     */
    void end(String reason) {
        if (isLogged.compareAndSet(false, true)) {
            audit.log(caller, reason);
        }
    }
}
