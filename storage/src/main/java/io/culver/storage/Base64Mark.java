package io.culver.storage;

/**
 * The mark of a store whose chunks may have decoded base64. Earlier versions refuse such a store. A
 * new one has it from the start. ADR 0116
 */
public interface Base64Mark {
    /** Of a store that is always new. */
    Base64Mark ALWAYS =
            new Base64Mark() {
                @Override
                public boolean isSet() {
                    return true;
                }

                @Override
                public void set() {}
            };

    boolean isSet();

    /** Cannot be undone, and can be repeated. */
    void set();
}
