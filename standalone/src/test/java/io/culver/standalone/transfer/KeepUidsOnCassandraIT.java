package io.culver.standalone.transfer;

import io.culver.standalone.StoreKeys;
import io.culver.testkit.proof.Proof;
import java.util.Map;

/** The same with the store of a cluster. */
@Proof
class KeepUidsOnCassandraIT extends KeepUidsTest {
    @Override
    Map<String, Object> store() {
        return StoreKeys.cassandra("following");
    }
}
