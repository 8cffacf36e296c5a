package io.culver.standalone.console;

import io.culver.standalone.StoreKeys;
import java.util.Map;
import org.junit.jupiter.api.Tag;

@Tag("proof")
class ConsoleOnCassandraIT extends ConsoleIT {
    @Override
    Map<String, Object> store() {
        return StoreKeys.cassandra("console");
    }
}
