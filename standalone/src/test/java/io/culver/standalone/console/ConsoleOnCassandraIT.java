package io.culver.standalone.console;

import io.culver.standalone.StoreKeys;
import io.culver.testkit.proof.Proof;
import io.culver.testkit.proof.ProofGroup;
import java.util.Map;

@Proof(group = ProofGroup.CONSOLE, minutes = 9)
class ConsoleOnCassandraIT extends ConsoleIT {
    @Override
    Map<String, Object> store() {
        return StoreKeys.cassandra("console");
    }
}
