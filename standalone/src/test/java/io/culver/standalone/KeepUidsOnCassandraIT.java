package io.culver.standalone;

import io.culver.testkit.proof.Proof;
import io.culver.testkit.proof.ProofGroup;
import java.util.Map;

/** The same with the store of a cluster. */
@Proof(group = ProofGroup.CASSANDRA, minutes = 2)
class KeepUidsOnCassandraIT extends KeepUidsTest {
    @Override
    Map<String, Object> store() {
        return StoreKeys.cassandra("following");
    }
}
