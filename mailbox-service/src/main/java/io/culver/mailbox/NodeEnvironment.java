package io.culver.mailbox;

import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.store.Store;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.util.random.RandomGenerator;

/** What all parts of a mailbox node are built from. */
record NodeEnvironment(
        MailboxServiceConfig config,
        Store store,
        Peers peers,
        NodeThreads threads,
        Clock clock,
        RandomGenerator random,
        MeterRegistry meters) {}
