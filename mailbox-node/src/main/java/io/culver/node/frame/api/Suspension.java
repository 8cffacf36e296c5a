package io.culver.node.frame.api;

/** Withholds the rights that a distrusted primary has shipped, until the operator confirms them. */
public interface Suspension {
    Suspension NONE =
            new Suspension() {
                @Override
                public boolean covers(String secret) {
                    return false;
                }

                @Override
                public void exempt(String secret) {}
            };

    /** Whether the holder of a token or key is suspended. */
    boolean covers(String secret);

    /** Records that a token or key was made at this site. */
    void exempt(String secret);
}
