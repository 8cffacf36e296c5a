/** The commands for encryption at rest: turning it on, and rotating and retiring master keys. */
@NullMarked
package io.culver.node.admin.encryption;

import org.jspecify.annotations.NullMarked;
