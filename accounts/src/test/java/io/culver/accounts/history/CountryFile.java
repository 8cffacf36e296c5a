package io.culver.accounts.history;

import io.culver.model.Network;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Writes a small country database for IPv4 in version 2.0 of the MaxMind DB format. */
final class CountryFile {
    /** Separates the search tree from the data. */
    private static final int SEPARATOR = 16;

    private static final byte[] METADATA = {
        (byte) 0xAB, (byte) 0xCD, (byte) 0xEF, 'M', 'a', 'x', 'M', 'i', 'n', 'd', '.', 'c', 'o', 'm'
    };

    private final ByteArrayOutputStream data = new ByteArrayOutputStream();

    /**
     * What follows each node after a bit 0 and after a bit 1: the number of a node, a country, or
     * null.
     */
    private final List<Object[]> nodes = new ArrayList<>(List.of(new Object[][] {new Object[2]}));

    private CountryFile() {}

    static byte[] of(Map<Network, String> countries) {
        var file = new CountryFile();
        countries.forEach(file::add);
        return file.octets();
    }

    private void add(Network network, String country) {
        int node = 0;
        for (int left = network.length() - 1; left >= 0; left--) {
            int bit = network.prefix().testBit(left) ? 1 : 0;
            if (left == 0) {
                nodes.get(node)[bit] = country;
            } else {
                if (nodes.get(node)[bit] == null) {
                    nodes.get(node)[bit] = nodes.size();
                    nodes.add(new Object[2]);
                }
                node = (int) nodes.get(node)[bit];
            }
        }
    }

    private byte[] octets() {
        Map<String, Integer> places = new HashMap<>();
        var tree = new ByteArrayOutputStream();
        for (Object[] node : nodes) {
            for (Object next : node) {
                int value =
                        switch (next) {
                            case null -> nodes.size();
                            case Integer number -> number;
                            default ->
                                    nodes.size()
                                            + SEPARATOR
                                            + places.computeIfAbsent(
                                                    next.toString(), this::addCountry);
                        };
                tree.write(value >> 16);
                tree.write(value >> 8);
                tree.write(value);
            }
        }
        tree.writeBytes(new byte[SEPARATOR]);
        tree.writeBytes(data.toByteArray());
        tree.writeBytes(METADATA);
        data.reset();
        writeMetadata();
        tree.writeBytes(data.toByteArray());
        return tree.toByteArray();
    }

    /** Returns the offset of the country in the data. */
    private int addCountry(String code) {
        int place = data.size();
        map(1).text("country").map(1).text("iso_code").text(code);
        return place;
    }

    private void writeMetadata() {
        map(9).text("binary_format_major_version").number(5, 2);
        text("binary_format_minor_version").number(5, 0);
        text("build_epoch").extended(9, 0);
        text("database_type").text("Test-Country");
        text("description").map(0);
        text("ip_version").number(5, 4);
        text("languages").extended(11, 0);
        text("node_count").number(6, nodes.size());
        text("record_size").number(5, 24);
    }

    private CountryFile map(int size) {
        data.write(7 << 5 | size);
        return this;
    }

    private CountryFile text(String text) {
        data.write(2 << 5 | text.length());
        data.writeBytes(text.getBytes(StandardCharsets.US_ASCII));
        return this;
    }

    private void number(int type, int value) {
        data.write(type << 5 | 2);
        data.write(value >> 8);
        data.write(value);
    }

    /** A type beyond 7, of this size: an empty list, or the number 0. */
    private void extended(int type, int size) {
        data.write(size);
        data.write(type - 7);
    }
}
