package io.culver.perf.service;

import io.culver.node.admin.account.AddAccounts;
import io.culver.node.frame.api.StoredFile;
import io.culver.node.frame.file.DeleteFile;
import io.culver.standalone.administration.AdministrationClient;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Adds many accounts, as {@code account add --from} does. Existing ones stay as they are. */
public final class AccountUpload {
    /** As many as the service adds at once. So a caller can stop soon. */
    private static final int PER_FILE = 100;

    private final AdministrationClient client;
    private final Refusals refusals;
    private final List<String> waiting = new ArrayList<>();

    /** Receives the accounts that the service refused. */
    @FunctionalInterface
    public interface Refusals {
        void refused(String account, String reason);
    }

    public AccountUpload(AdministrationClient client, Refusals refusals) {
        this.client = client;
        this.refusals = refusals;
    }

    /** Adds an account. It is sent when enough accounts are waiting, or by {@link #flush}. */
    public void addWithPassword(String name, String password) {
        add(name, password, "");
    }

    /** The same with a hash, or with {@code *} for no password. */
    public void addWithHash(String name, String hash) {
        add(name, "", hash);
    }

    private void add(String name, String password, String hash) {
        waiting.add(String.join(",", quoted(name), quoted(password), quoted(hash)));
        if (waiting.size() == PER_FILE) {
            flush();
        }
    }

    private static String quoted(String cell) {
        return '"' + cell.replace("\"", "\"\"") + '"';
    }

    /** Sends the accounts that have not been sent yet. */
    public void flush() {
        if (waiting.isEmpty()) {
            return;
        }
        StoredFile file = upload("account,password,hash\n" + String.join("\n", waiting));
        waiting.clear();
        AddAccounts.Added added = client.run(AddAccounts.of(file, Optional.empty(), false));
        client.run(new DeleteFile(file.value())); // a caller may have only 100 files
        added.file()
                .orElseThrow()
                .refusals()
                .forEach(it -> refusals.refused(it.name(), it.reason()));
    }

    private StoredFile upload(String csv) {
        var octets = new ByteArrayInputStream(csv.getBytes(StandardCharsets.UTF_8));
        try {
            return client.operations().upload("accounts.csv", octets);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
