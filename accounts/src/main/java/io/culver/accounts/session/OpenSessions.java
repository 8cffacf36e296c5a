package io.culver.accounts.session;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.login.OpenSession;
import io.culver.model.login.SessionEndReason;
import io.culver.model.login.SessionFilter;
import java.util.List;
import java.util.function.Consumer;

/** The sessions at all front ends. */
public interface OpenSessions {
    /** Makes the front ends that this node reaches disconnect these sessions. Returns at once. */
    void end(SessionFilter filter, SessionEndReason reason);

    /**
     * Passes on all selected sessions, in no particular order. Returns the number of front ends
     * that did not respond.
     */
    @CanIgnoreReturnValue
    int list(SessionFilter filter, Consumer<List<OpenSession>> sessions);
}
