package io.culver.standalone.erasure;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/** An expunged message in the embedded store. */
@Tag("slow")
class ExpungedMessageTest extends ExpungedMessageContract {
    @Override
    Map<String, Object> storeSettings() {
        return Map.of("culver.store", "embedded");
    }

    @Override
    Traces inRows(Traces traces) throws IOException {
        return traces.inRows(data);
    }
}
