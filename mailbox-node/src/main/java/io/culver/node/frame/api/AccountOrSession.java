package io.culver.node.frame.api;

import io.culver.model.LoginName;

/** A login name or, if no account has that name, the id of a session. */
public record AccountOrSession(String value) {
    public AccountOrSession {
        var _ = new LoginName(value); // ids are valid names, too
    }

    public LoginName login() {
        return new LoginName(value);
    }

    @Override
    public String toString() {
        return value;
    }
}
