package io.culver.standalone.http;

import io.culver.standalone.StoreKeys;
import java.util.Map;
import org.junit.jupiter.api.Tag;

@Tag("proof")
class AccessMatrixOnCassandraIT extends AccessMatrixTest {
    @Override
    Map<String, Object> store() {
        return StoreKeys.cassandra("matrix");
    }
}
