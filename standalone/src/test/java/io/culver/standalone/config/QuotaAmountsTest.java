package io.culver.standalone.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.node.admin.account.QuotaAmount;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuotaAmountsTest {

    @ParameterizedTest
    @CsvSource({"0,0", "1536,1536", "64k,65536", "5M,5242880", "2G,2147483648", "1T,1099511627776"})
    void readsOctetsWithUnits(String text, long octets) {
        assertEquals(
                new QuotaSetting.AtMost(octets),
                QuotaAmounts.standard(QuotaResource.STORAGE, text));
    }

    @Test
    void readsNumbersAndWords() {
        assertEquals(
                new QuotaSetting.AtMost(5000),
                QuotaAmounts.standard(QuotaResource.MESSAGE, "5000"));
        assertEquals(
                new QuotaSetting.Unlimited(),
                QuotaAmounts.standard(QuotaResource.MAILBOX, "unlimited"));
        assertEquals(
                new QuotaSetting.Standard(), new QuotaAmount("default").of(QuotaResource.MESSAGE));
    }

    @ParameterizedTest
    @CsvSource({
        "MESSAGE,5K",
        "STORAGE,5X",
        "STORAGE,-1",
        "STORAGE,1.5",
        "MESSAGE,1.5",
        "MAILBOX,''"
    })
    void refusesInvalidLimits(QuotaResource resource, String text) {
        assertThrows(ConfigurationException.class, () -> QuotaAmounts.standard(resource, text));
    }

    @Test
    void refusesTooLargeNumbers() {
        assertThrows(
                ConfigurationException.class,
                () -> QuotaAmounts.standard(QuotaResource.STORAGE, "999999999999999T"));
    }

    @Test
    void onlyAccountsCanHaveTheDefault() {
        assertThrows(
                ConfigurationException.class,
                () -> QuotaAmounts.standard(QuotaResource.MESSAGE, "default"));
    }
}
