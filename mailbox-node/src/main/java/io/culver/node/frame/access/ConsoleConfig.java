package io.culver.node.frame.access;

import io.culver.model.MailServers;
import java.net.URI;
import java.util.Optional;

/**
 * The settings of the console.
 *
 * @param address at which users reach it
 * @param needsSecondFactor whether administrators have their rights only after a login with one
 * @param passwordHelp where users turn after a forgotten password
 * @param servers what it tells mail programs
 */
public record ConsoleConfig(
        Optional<URI> address,
        boolean needsSecondFactor,
        Optional<String> passwordHelp,
        Optional<MailServers> servers) {
    public static final ConsoleConfig STANDARD =
            new ConsoleConfig(Optional.empty(), false, Optional.empty(), Optional.empty());
}
