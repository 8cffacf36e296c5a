package io.culver.standalone.server;

import io.culver.proto.routing.Ring;
import io.culver.proto.routing.Weight;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;

/** Metrics of the routing to the nodes of a service, tagged with its name. */
final class RouteMetrics {
    private RouteMetrics() {}

    private static double weight(Ring ring) {
        return ring.routes().weights().values().stream().mapToDouble(Weight::fraction).sum();
    }

    static void register(String service, Ring ring, MeterRegistry meters) {
        Gauge.builder("culver_route_nodes", ring, it -> it.ready().size())
                .tag("service", service)
                .register(meters);
        Gauge.builder("culver_route_weight", ring, RouteMetrics::weight)
                .tag("service", service)
                .register(meters);
        Gauge.builder("culver_route_passed_over_nodes", ring, it -> it.routes().passedOver().size())
                .tag("service", service)
                .register(meters);
        FunctionCounter.builder("culver_route_losses_total", ring, Ring::losses)
                .tag("service", service)
                .register(meters);
        FunctionCounter.builder("culver_route_calls_total", ring, Ring::calls)
                .tag("service", service)
                .register(meters);
        FunctionCounter.builder("culver_route_detours_total", ring, Ring::detours)
                .tag("service", service)
                .register(meters);
    }
}
