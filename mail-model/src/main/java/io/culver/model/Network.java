package io.culver.model;

import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;

/**
 * A range of addresses with the same prefix. RFC 4632 §3.1, RFC 4291 §2.3
 *
 * @param prefix the first bits of all addresses in the range, as a number
 * @param length the length of the prefix in bits
 */
public record Network(boolean isIpv4, BigInteger prefix, int length) {

    /** The network of one client: for IPv6 a whole /64, as a host can use any address in it. */
    public static Network ofClient(InetAddress address) {
        return address instanceof Inet4Address ? of(address, 32) : of(address, 64);
    }

    /** The network of one site: for IPv6 a /48, which a site may be assigned. RFC 6177 §2 */
    public static Network ofSite(InetAddress address) {
        return address instanceof Inet4Address ? of(address, 32) : of(address, 48);
    }

    /** The network in which a device usually gets its next address, too. */
    public static Network around(InetAddress address) {
        return address instanceof Inet4Address ? of(address, 24) : of(address, 48);
    }

    private static Network of(InetAddress address, int length) {
        byte[] octets = address.getAddress();
        int bits = octets.length * Byte.SIZE;
        if (length < 0 || length > bits) {
            throw new IllegalArgumentException("prefix length out of range: " + length);
        }
        BigInteger prefix = new BigInteger(1, octets).shiftRight(bits - length);
        return new Network(address instanceof Inet4Address, prefix, length);
    }

    /**
     * Parses {@code 10.0.0.0/8}, or a single address.
     *
     * @throws IllegalArgumentException if the text is neither
     */
    public static Network parse(String text) {
        int slash = text.indexOf('/');
        try {
            InetAddress address =
                    InetAddress.ofLiteral(slash < 0 ? text : text.substring(0, slash));
            int bits = address.getAddress().length * Byte.SIZE;
            return of(address, slash < 0 ? bits : Integer.parseInt(text.substring(slash + 1)));
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException("not a network: " + text, invalid);
        }
    }

    public boolean contains(InetAddress address) {
        return address instanceof Inet4Address == isIpv4 && of(address, length).equals(this);
    }

    /** Whether all its addresses are of this machine. */
    public boolean isLoopback() {
        return isIpv4
                ? length >= Byte.SIZE && prefix.shiftRight(length - Byte.SIZE).intValue() == 127
                : length == 128 && prefix.equals(BigInteger.ONE);
    }

    /** Such as {@code 192.0.2.0/24} or {@code 2001:db8:1::/48}; an address without a length. */
    @Override
    public String toString() {
        int bits = isIpv4 ? Integer.SIZE : 128;
        byte[] octets = new byte[bits / Byte.SIZE];
        byte[] number = prefix.shiftLeft(bits - length).toByteArray();
        for (int i = 1; i <= Math.min(octets.length, number.length); i++) {
            octets[octets.length - i] = number[number.length - i];
        }
        try {
            String address = InetAddress.getByAddress(octets).getHostAddress();
            String shortened = isIpv4 ? address : address.replaceFirst("(:0)+$", "::");
            return length == bits ? shortened : shortened + "/" + length;
        } catch (UnknownHostException e) {
            throw new IllegalStateException("4 or 16 octets are an address", e);
        }
    }
}
