/** Who may do what: administrators, logins to the console, and the check of each call. */
@NullMarked
package io.culver.node.frame.access;

import org.jspecify.annotations.NullMarked;
