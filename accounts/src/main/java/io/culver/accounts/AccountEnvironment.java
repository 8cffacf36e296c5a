package io.culver.accounts;

import io.culver.accounts.hosting.StandardQuotas;
import io.culver.accounts.session.OpenSessions;
import io.culver.accounts.throttle.ThrottlePeers;
import io.culver.proto.server.Streams;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/**
 * What {@link AccountService} needs of the node in which it runs.
 *
 * @param otherNodes count wrong passwords, too
 * @param quotas those that the node's mail uses
 * @param threads a virtual thread for each task
 * @param random for ids, salts and keys; must be cryptographically secure
 */
public record AccountEnvironment(
        OpenSessions sessions,
        ThrottlePeers otherNodes,
        StandardQuotas quotas,
        Executor threads,
        Streams streams,
        Clock clock,
        RandomGenerator random,
        MeterRegistry meters) {}
