package io.culver.node.sieve;

/**
 * Whether {@code culver.lmtp.relay} is set for this node. Scripts need it to forward and answer
 * mail.
 */
public record RelaySetting(boolean isSet) {}
