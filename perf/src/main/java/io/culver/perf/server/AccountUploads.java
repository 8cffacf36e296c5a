package io.culver.perf.server;

import io.culver.perf.service.AccountUpload;
import io.culver.standalone.administration.AdministrationClient;
import java.nio.file.Path;
import java.util.List;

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
                            (account, reason) -> {
                                throw new IllegalStateException(account + ": " + reason);
                            });
            names.forEach(name -> upload.addWithHash(name, passwordHash));
            upload.flush();
        }
    }
}
