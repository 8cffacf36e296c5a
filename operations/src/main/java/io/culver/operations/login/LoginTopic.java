package io.culver.operations.login;

import io.culver.operations.api.OperationType;
import io.culver.operations.api.Topic;
import java.util.List;

/** Credentials, logins and sessions. */
public final class LoginTopic implements Topic {
    @Override
    public List<OperationType> operations() {
        return List.of(new OperationType(EndSessions.class));
    }
}
