package io.culver.node;

import io.culver.node.frame.api.Topic;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends the topics of a node, each before those that it needs, also if one of them fails. */
final class TopicEnds {
    private static final Logger log = LoggerFactory.getLogger(TopicEnds.class);

    private TopicEnds() {}

    static void run(List<Topic> topics, Consumer<Topic> end) {
        for (Topic topic : topics.reversed()) {
            try {
                end.accept(topic);
            } catch (RuntimeException e) {
                log.atWarn()
                        .addKeyValue("topic", topic.getClass().getSimpleName())
                        .setCause(e)
                        .log("A topic did not stop cleanly");
            }
        }
    }
}
