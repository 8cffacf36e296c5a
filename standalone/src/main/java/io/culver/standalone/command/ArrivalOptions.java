package io.culver.standalone.command;

import io.culver.transfer.grpc.AccountMoves;
import picocli.CommandLine.Option;

/** The options of {@code account move} and {@code account unpack} for the account's new place. */
final class ArrivalOptions {
    @Option(names = "--replace", description = AccountMoves.Terms.REPLACE)
    private boolean replaces;

    @Option(names = "--keep-rights", description = AccountMoves.Terms.KEEP_RIGHTS)
    private boolean keepsRights;

    AccountMoves.Terms terms() {
        return new AccountMoves.Terms(replaces, keepsRights);
    }
}
