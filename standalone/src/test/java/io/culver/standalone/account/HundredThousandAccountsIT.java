package io.culver.standalone.account;

import io.culver.testkit.proof.Proof;
import io.culver.testkit.proof.ProofSize;

/** The same bounds hold with more accounts. */
@Proof
class HundredThousandAccountsIT extends ManyAccountsTest {
    @Override
    int accounts() {
        return ProofSize.of(20_000, 100_000);
    }
}
