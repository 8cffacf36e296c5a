package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;
import tools.jackson.databind.JsonNode;

/** One account that a {@link StormPanel} changes, and what must be true of it. */
final class StormCustomer {
    static final String GUEST = "guest@storm.example";
    static final String GROUP = "all@storm.example";

    private final StormPanel panel;
    private final String stem;
    private final List<String> formerNames = new ArrayList<>();
    private String name;
    private String password = CulverProcess.PASSWORD;
    private boolean isShared;
    private boolean isDeleted;

    /** Adds the account. */
    StormCustomer(StormPanel panel, String stem) throws IOException, InterruptedException {
        this.panel = panel;
        this.stem = stem;
        name = stem + "@storm.example";
        panel.change("account/add", Map.of("account", name, "password", password));
        panel.change("group/add", Map.of("group", GROUP, "user", name));
    }

    String name() {
        return name;
    }

    String password() {
        return password;
    }

    boolean isShared() {
        return isShared;
    }

    void change(RandomGenerator random) throws IOException, InterruptedException {
        if (isDeleted) {
            undelete();
            return;
        }
        switch (random.nextInt(4)) {
            case 0 -> {
                formerNames.add(name);
                name = stem + "." + formerNames.size() + "@storm.example";
                panel.change(
                        "account/rename",
                        Map.of("account", formerNames.getLast(), "newName", name));
            }
            case 1 -> {
                isShared = !isShared;
                panel.change(
                        "mailbox/share",
                        Map.of(
                                "account",
                                name,
                                "mailbox",
                                "INBOX",
                                "with",
                                GUEST,
                                "rights",
                                isShared ? "lrs" : ""));
            }
            case 2 -> {
                password = "secret " + random.nextLong();
                panel.change("account/password", Map.of("account", name, "password", password));
            }
            default -> {
                isDeleted = true;
                panel.change("account/delete", Map.of("account", name));
            }
        }
    }

    private void undelete() throws IOException, InterruptedException {
        isDeleted = false;
        panel.change("account/undelete", Map.of("account", name));
    }

    /** Checks whether it exists, restores it if not, and waits for the rounds. */
    void settle() throws IOException, InterruptedException {
        assertEquals(!isDeleted, show(name).has("id"), name);
        for (String former : formerNames) {
            assertFalse(show(former).has("id"), former);
        }
        if (isDeleted) {
            undelete();
        }
        while (show(name).has("unfinished")) {
            LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
        }
    }

    private JsonNode show(String account) throws IOException, InterruptedException {
        return panel.read("account/show?account=" + account);
    }
}
