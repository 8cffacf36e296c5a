package io.culver.node.cut;

/** Something that a user or an operator does at a node. */
@FunctionalInterface
interface Step {
    void at(World world, CutNode node);

    /** As {@link World#run}. */
    static Step of(String line) {
        return (world, node) -> world.run(node, line);
    }
}
