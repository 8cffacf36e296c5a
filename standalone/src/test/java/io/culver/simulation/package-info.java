/**
 * Deterministic simulation of mailbox nodes, front ends and mail clients. Everything runs one step
 * at a time on a virtual clock, and one seed determines all random choices and faults, so that
 * every failure can be reproduced.
 */
@NullMarked
package io.culver.simulation;

import org.jspecify.annotations.NullMarked;
