/**
 * The mailbox node. {@link io.culver.node.MailboxNode} builds the core and lists the topics; each
 * topic is a package below this one. {@link io.culver.node.Operations} lists the operations of all
 * topics, from which the command line and HTTP are made.
 */
@NullMarked
package io.culver.node;

import org.jspecify.annotations.NullMarked;
