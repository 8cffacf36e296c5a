package io.culver.node.access;

import java.net.URI;
import java.util.Optional;

/**
 * The settings of logins to the console.
 *
 * @param address at which users reach it
 * @param needsSecondFactor whether administrators have their rights only after a login with one
 * @param passwordHelp where users turn after a forgotten password
 */
public record ConsoleConfig(
        Optional<URI> address, boolean needsSecondFactor, Optional<String> passwordHelp) {
    public static final ConsoleConfig STANDARD =
            new ConsoleConfig(Optional.empty(), false, Optional.empty());
}
