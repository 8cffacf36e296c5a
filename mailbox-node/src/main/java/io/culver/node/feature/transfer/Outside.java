package io.culver.node.feature.transfer;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.OutsideAddresses;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.function.Predicate;

/**
 * The servers that a transfer may connect to: for the operator all, else {@link OutsideAddresses}.
 */
record Outside(OutsideAddresses addresses, boolean isOperator) implements Predicate<InetAddress> {
    static Outside of(Call<TransferTopic> on) {
        return new Outside(on.topic().outside(), on.caller().isOperator());
    }

    @Override
    public boolean test(InetAddress address) {
        return isOperator || addresses.allows(address);
    }

    /** Fails with {@code PERMISSION_DENIED}, or with {@code INVALID} if the name is unknown. */
    InetAddress resolve(String host) {
        try {
            InetAddress address = InetAddress.getByName(host);
            if (!isOperator) {
                addresses.require(address);
            }
            return address;
        } catch (UnknownHostException _) {
            throw new MailException(MailError.INVALID, "unknown host: " + host);
        }
    }
}
