package io.culver.node.feature.hold;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.owner.PastVisitor;
import io.culver.model.ModSeq;
import io.culver.model.QuotaLimits;
import io.culver.model.QuotaResource;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Adds up what an account had at some times, and all that it has got since. */
final class KeptOctets implements PastVisitor {
    private final List<Instant> times;
    private final Map<Instant, Long> octets = new HashMap<>();
    private ModSeq visited = ModSeq.ZERO;

    KeptOctets(List<Instant> times) {
        this.times = times.stream().distinct().toList();
    }

    @Override
    public boolean visit(AccountState before, ModSeq seq, Entry entry) {
        // A replay begins again if a checkpoint overtakes it.
        if (seq.isAfter(visited)) {
            visited = seq;
            for (Instant time : times) {
                if (!entry.time().isBefore(time) && !octets.containsKey(time)) {
                    octets.put(time, usage(before));
                }
            }
            for (NewMessage added : entry.change().contents()) {
                octets.replaceAll((_, sum) -> sum + added.size().octets());
            }
        }
        return true;
    }

    long since(Instant time, AccountState last) {
        return octets.getOrDefault(time, usage(last));
    }

    private static long usage(AccountState state) {
        return state.quota(QuotaLimits.NONE).usage().getOrDefault(QuotaResource.STORAGE, 0L);
    }
}
