package io.culver.standalone;

import java.util.Map;
import org.junit.jupiter.api.Tag;

/** The same with the store of a cluster. */
@Tag("proof")
class KeepUidsOnCassandraIT extends KeepUidsTest {
    @Override
    Map<String, Object> store() {
        return StoreKeys.cassandra("following");
    }
}
