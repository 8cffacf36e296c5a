package io.culver.standalone;

/**
 * Runs commands for a running server, while the JVM records what commands need: an import, which
 * needs most of what others do, a list of accounts, and an operation.
 */
public final class TrainingCommands {
    private TrainingCommands() {}

    /** The arguments are a data directory, an account, and a file to import. */
    public static void main(String[] arguments) {
        Culver.prepare();
        String data = "--data=" + arguments[0];
        var _ = Culver.run("import", data, "--account=" + arguments[1], arguments[2]);
        var _ = Culver.run("account", "list", data);
        var _ = Culver.run("account", "list", "--long", "--usage", data);
        var _ = Culver.run("group", "list", data);
        var _ = Culver.run("--help");
        System.exit(0);
    }
}
