package io.culver.perf.cluster;

import io.culver.perf.server.CqlCosts;
import io.culver.perf.server.CqlProxy;
import io.culver.perf.server.CqlTraffic;
import java.util.HashMap;
import java.util.Map;

/** Sums up what passes a proxy, with each statement under one kind. */
final class Statements {
    private final CqlProxy proxy;
    private CqlTraffic counted = new CqlTraffic(Map.of());
    private Figures sums = Figures.NONE;

    Statements(CqlProxy proxy) {
        this.proxy = proxy;
    }

    Figures soFar() {
        CqlTraffic now = proxy.traffic();
        sums = sums.plus(of(proxy.takeCosts(), now.since(counted)));
        counted = now;
        return sums;
    }

    static Figures of(CqlCosts costs, CqlTraffic traffic) {
        CqlTraffic.Count all = traffic.total();
        Map<String, Long> counts = new HashMap<>();
        counts.put(Figures.READS, costs.reads() - costs.serialReads());
        counts.put(Figures.SERIAL, costs.serialReads());
        counts.put(Figures.WRITES, all.statements() - costs.reads() - costs.conditionalWrites());
        counts.put(Figures.CONDITIONAL, costs.conditionalWrites());
        counts.put(Figures.ROWS, all.rows());
        counts.put(Figures.SENT, costs.octets() - all.octets());
        counts.put(Figures.RECEIVED, all.octets());
        traffic.tables().forEach((table, it) -> counts.put(Figures.TABLE + table, it.statements()));
        Map<String, Double> values = new HashMap<>();
        counts.forEach((name, count) -> values.put(name, count.doubleValue()));
        return new Figures(values);
    }
}
