/**
 * The log of what a client and a front end send each other.
 *
 * <p>An operator makes a {@code DialogueRule} at any mailbox node. Each process keeps its {@code
 * DialogueRules} in memory, and its {@code RuleStreams} add those of all mailbox nodes. Each
 * connection has a {@code DialogueLog}, which writes while a rule selects it. What may be written
 * is decided by the front end, which knows the protocol.
 */
@NullMarked
package io.culver.proto.dialogue;

import org.jspecify.annotations.NullMarked;
