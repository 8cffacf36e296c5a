package io.culver.node.admin.account;

/** A setting that is on or off. */
public enum Switch {
    ON,
    OFF
}
