package io.culver.perf.cluster;

import io.culver.perf.server.Certificate;

/**
 * What the servers of a run share.
 *
 * @param certificate for IMAP
 */
record Bench(ClusterOptions options, Ring ring, Corpus corpus, Certificate certificate) {}
