package io.culver.standalone.http;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One server for a class, and a new user for each test. */
@Tag("slow")
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class JmapFixture {
    ServedApi api;
    String root;
    JmapUser ada;

    @BeforeAll
    void start(@TempDir Path data) throws Exception {
        api = JmapUser.serve(data, settings(data));
        root = api.administrator("root", false, false);
    }

    /** Further keys of the server. */
    Map<String, Object> settings(Path data) throws Exception {
        return Map.of();
    }

    @BeforeEach
    void addUser() {
        ada = JmapUser.add(api, root);
    }

    @AfterAll
    void stop() {
        api.close();
    }

    JmapUser rename(JmapUser user, String name) {
        api.call(root, "account rename", "account", user.name(), "newName", name).ok();
        return new JmapUser(api, name, user.account());
    }

    @CanIgnoreReturnValue
    JmapUser addNamed(String name) {
        return rename(JmapUser.add(api, root), name);
    }
}
