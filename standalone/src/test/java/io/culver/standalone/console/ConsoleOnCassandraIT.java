package io.culver.standalone.console;

import io.culver.standalone.StoreKeys;
import io.culver.testkit.proof.Proof;
import java.util.Map;

@Proof
class ConsoleOnCassandraIT extends ConsoleIT {
    @Override
    Map<String, Object> store() {
        return StoreKeys.cassandra("console");
    }
}
