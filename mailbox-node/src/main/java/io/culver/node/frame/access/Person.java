package io.culver.node.frame.access;

import java.util.List;

/**
 * Who is behind a caller, by whichever token or login.
 *
 * @param id that of their row as an administrator
 * @param marks their names and accounts. Two callers who share one are the same person
 */
public record Person(String name, String id, List<String> marks) {
    /** The name has a space, which no administrator's has. */
    static final Person OPERATOR = new Person("the operator", "operator", List.of("operator"));
}
