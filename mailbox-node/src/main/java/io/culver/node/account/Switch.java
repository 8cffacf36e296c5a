package io.culver.node.account;

/** A setting that is on or off. */
public enum Switch {
    ON,
    OFF
}
