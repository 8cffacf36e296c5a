package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.CqlIdentifier;
import com.datastax.oss.driver.api.core.context.DriverContext;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.session.Request;
import com.datastax.oss.driver.internal.core.specex.ConstantSpeculativeExecutionPolicy;
import org.jspecify.annotations.Nullable;

/** Sends a late request to a second node, unless many are late: that would double their load. */
public final class SpeculationUnlessBusy extends ConstantSpeculativeExecutionPolicy {
    private final DriverContext context;
    private final String profile;

    /** Called by the driver. */
    public SpeculationUnlessBusy(DriverContext context, String profile) {
        super(context, profile);
        this.context = context;
        this.profile = profile;
    }

    @Override
    public long nextExecution(
            Node node, @Nullable CqlIdentifier keyspace, Request request, int running) {
        boolean isBusy =
                context.getLoadBalancingPolicy(profile) instanceof UnresponsiveNodesLast nodes
                        && nodes.areManyAnswersLate();
        return isBusy ? -1 : super.nextExecution(node, keyspace, request, running);
    }
}
