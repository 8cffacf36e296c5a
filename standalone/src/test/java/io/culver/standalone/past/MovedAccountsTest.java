package io.culver.standalone.past;

import java.util.Map;
import org.junit.jupiter.api.Tag;

/** Moves accounts to another embedded store. */
@Tag("slow")
class MovedAccountsTest extends MovedAccountsContract {
    @Override
    Map<String, Object> store() {
        return Map.of("culver.store", "embedded");
    }
}
