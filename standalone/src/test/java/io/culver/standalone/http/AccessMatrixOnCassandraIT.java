package io.culver.standalone.http;

import io.culver.standalone.StoreKeys;
import io.culver.testkit.proof.Proof;
import java.util.Map;

@Proof
class AccessMatrixOnCassandraIT extends AccessMatrixTest {
    @Override
    Map<String, Object> store() {
        return StoreKeys.cassandra("matrix");
    }
}
