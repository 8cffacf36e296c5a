package io.culver.perf.remote;

/**
 * One of several processes that share the accounts of a run.
 *
 * @param index from 0, as the pods of an indexed Job count
 */
record Part(int index, int count) {
    static final Part WHOLE = new Part(0, 1);

    static Part parse(String text) {
        if (text.matches("\\d{1,4}/\\d{1,4}")) {
            int slash = text.indexOf('/');
            var part =
                    new Part(
                            Integer.parseInt(text.substring(0, slash)),
                            Integer.parseInt(text.substring(slash + 1)));
            if (part.index < part.count) {
                return part;
            }
        }
        throw new CannotRun("--part takes I/N with I from 0 to N - 1, such as 0/4, not " + text);
    }

    @Override
    public String toString() {
        return index + "/" + count;
    }
}
