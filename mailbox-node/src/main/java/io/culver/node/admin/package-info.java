/**
 * The operations that each installation needs: accounts, domains, logins, mailboxes, filters and
 * the state of the cluster. Each package is one topic.
 */
@NullMarked
package io.culver.node.admin;

import org.jspecify.annotations.NullMarked;
