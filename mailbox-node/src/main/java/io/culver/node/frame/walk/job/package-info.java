/** What is done for one account, as the nodes pass it to each other. */
@NullMarked
package io.culver.node.frame.walk.job;

import org.jspecify.annotations.NullMarked;
