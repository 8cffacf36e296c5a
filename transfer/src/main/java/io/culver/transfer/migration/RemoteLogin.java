package io.culver.transfer.migration;

import io.culver.model.Secret;
import java.util.Optional;

/**
 * The login at the other server.
 *
 * @param user the user whose mail is read
 * @param master the user who logs in on their behalf, by an authorization identity. RFC 4616 §2
 * @param password the master user's if there is one, else the user's
 */
public record RemoteLogin(String user, Optional<String> master, Secret password) {}
