package io.culver.standalone.http;

import io.culver.standalone.erasure.Traces;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/** A whole account in the embedded store. */
@Tag("slow")
class WholeAccountTest extends WholeAccountContract {
    @Override
    Map<String, Object> storeSettings(String site) {
        return Map.of("culver.store", "embedded");
    }

    @Override
    Traces inRows(Traces traces, String site) throws IOException {
        return traces.inRows(folder.resolve(site));
    }
}
