package io.culver.standalone.command;

import io.culver.model.LoginName;
import io.culver.standalone.administration.AdministrationClient;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The accounts that a command works on: one, or all. */
final class AccountSelection {
    @Parameters(paramLabel = "NAME", description = "The account's login name.")
    private String name = "";

    @Option(names = "--all", description = "All accounts.")
    private boolean isAll;

    /** Empty for all. */
    Optional<LoginName> one() {
        return isAll ? Optional.empty() : Optional.of(new LoginName(name));
    }

    List<String> names(AdministrationClient client) {
        return isAll ? client.logins() : List.of(name);
    }
}
