package io.culver.standalone;

import org.junit.jupiter.api.Tag;

/** The same bounds hold with more accounts. */
@Tag("proof")
class HundredThousandAccountsIT extends ManyAccountsTest {
    @Override
    int accounts() {
        return 100_000;
    }
}
