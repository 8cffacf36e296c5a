package io.culver.simulation;

import io.culver.mailbox.owner.LogBounds;
import io.culver.model.QuotaLimits;
import io.culver.model.QuotaResource;
import io.culver.simulation.mail.ModelQuota;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * The settings of all nodes in a run. Checkpoints are frequent, as a simulation has little mail.
 *
 * @param retention how long deleted data are retained
 * @param modelQuota the quota of the account
 * @param evicts whether nodes have so little heap that they evict the account all the time
 */
record NodeSettings(Duration retention, LogBounds bounds, ModelQuota modelQuota, boolean evicts) {

    static NodeSettings random(RandomGenerator random, boolean evicts) {
        boolean isShort = random.nextBoolean();
        return new NodeSettings(
                isShort ? Duration.ofSeconds(20 + random.nextInt(100)) : Duration.ofDays(14),
                new LogBounds(3 + random.nextInt(40), random.nextInt(30), random.nextInt(10)),
                new ModelQuota(
                        random.nextInt(3) == 0 ? 10 + random.nextInt(30) : ModelQuota.UNLIMITED,
                        random.nextInt(3) == 0
                                ? 1_000 + random.nextInt(4_000)
                                : ModelQuota.UNLIMITED,
                        random.nextInt(3) == 0 ? 2 + random.nextInt(3) : ModelQuota.UNLIMITED),
                evicts);
    }

    QuotaLimits quota() {
        Map<QuotaResource, Long> limits = new EnumMap<>(QuotaResource.class);
        limits.put(QuotaResource.MESSAGE, modelQuota.messages());
        limits.put(QuotaResource.STORAGE, modelQuota.octets());
        limits.put(QuotaResource.MAILBOX, modelQuota.mailboxes());
        limits.values().removeIf(it -> it == ModelQuota.UNLIMITED);
        return new QuotaLimits(limits);
    }
}
