/** The settings through which others get an account's mail, or act in its name. */
@NullMarked
package io.culver.node.admin.safety;

import org.jspecify.annotations.NullMarked;
