package io.culver.perf.server;

import io.culver.model.LoginName;
import io.culver.model.NewAccount;
import io.culver.perf.service.AccountUpload;
import io.culver.standalone.administration.AdministrationClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Adds many accounts to a running server. */
final class AccountUploads {
    private AccountUploads() {}

    /**
     * Adds accounts with the same password.
     *
     * @param data the data directory of the server
     */
    static void add(Path data, List<String> names, String passwordHash) {
        try (var client = AdministrationClient.open(data)) {
            var upload =
                    new AccountUpload(
                            client,
                            (_, account, reason) -> {
                                throw new IllegalStateException(account + ": " + reason);
                            });
            var password = new NewAccount.Credential.Hash(passwordHash);
            for (String name : names) {
                upload.add(0, new NewAccount(new LoginName(name), Set.of(), password, Map.of()));
            }
            upload.flush();
        }
    }
}
