package io.culver.standalone.http;

import io.culver.standalone.erasure.Traces;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/** Marker words in the files of RocksDB, and in a backup. */
@Tag("slow")
class HiddenWordsTest extends HiddenWordsContract {
    @Override
    Map<String, Object> storeSettings(String site) {
        return Map.of("culver.store", "embedded");
    }

    @Override
    Traces inStore(Traces traces, String site) throws IOException {
        Path data = folder.resolve(site);
        Path backup = folder.resolve(site + "-backup");
        WholeAccountContract.run(data, "backup " + backup);
        return traces.inRows(data).inFiles(data.resolve("store")).inFiles(backup);
    }
}
