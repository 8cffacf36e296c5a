package io.culver.standalone.http;

import io.culver.standalone.StoreKeys;
import io.culver.testkit.proof.Proof;
import io.culver.testkit.proof.ProofGroup;
import java.util.Map;

@Proof(group = ProofGroup.HTTP, minutes = 3)
class AccessMatrixOnCassandraIT extends AccessMatrixTest {
    @Override
    Map<String, Object> store() {
        return StoreKeys.cassandra("matrix");
    }
}
