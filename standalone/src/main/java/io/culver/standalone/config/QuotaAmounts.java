package io.culver.standalone.config;

import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.node.admin.account.QuotaAmount;
import io.culver.node.frame.api.WrongUsage;

/** Parses the quota limits of the settings: {@code 20G}, {@code 50000}, {@code unlimited}. */
public final class QuotaAmounts {
    private QuotaAmounts() {}

    /**
     * Parses the default limit for all accounts.
     *
     * @throws ConfigurationException if it is invalid
     */
    public static QuotaSetting standard(QuotaResource resource, String text) {
        try {
            QuotaSetting setting = new QuotaAmount(text).of(resource);
            if (setting instanceof QuotaSetting.Standard) {
                throw QuotaAmount.invalid(text);
            }
            return setting;
        } catch (WrongUsage wrong) {
            throw new ConfigurationException(String.valueOf(wrong.getMessage()), wrong);
        }
    }
}
