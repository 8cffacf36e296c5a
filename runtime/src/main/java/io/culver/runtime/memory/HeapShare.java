package io.culver.runtime.memory;

import io.culver.model.DataSize;

/** Bounds of caches that follow the size of the heap. */
public record HeapShare(DataSize heap) {
    public static final HeapShare OF_THIS_PROCESS =
            new HeapShare(new DataSize(Runtime.getRuntime().maxMemory()));

    /** The number of entries of this size that fit into a percentage of the heap. */
    public int entries(int percent, int octetsEach) {
        return Math.clamp(heap.octets() / 100 * percent / octetsEach, 1, Integer.MAX_VALUE);
    }
}
