package io.culver.standalone.command;

import io.culver.node.Operations;
import io.culver.node.frame.api.OperationType;
import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/**
 * All commands below {@code culver}: classes and methods with picocli's annotations, and {@link
 * Operations}, each below the command that the first words of its name lead to.
 */
public final class CommandTree {
    private static final List<Class<?>> COMMANDS =
            List.of(
                    DemoCommand.class,
                    ServeCommand.class,
                    ImportCommand.class,
                    ExportCommand.class,
                    TaskCommand.class,
                    BackupCommand.class,
                    RestoreCommand.class,
                    RecoverCommand.class,
                    CertificatesCommand.class);

    /** The commands with a class of their own, by the words that lead to them. */
    private static final Map<String, List<Class<?>>> CLASSES =
            Map.of(
                    "",
                    COMMANDS,
                    "account ",
                    List.of(
                            MoveAccountCommand.class,
                            PackAccountCommand.class,
                            PausedAccountsCommand.class,
                            UnpackAccountCommand.class),
                    "encryption ",
                    List.of(RecoverKeyCommand.class));

    /** A command that is made only when it is needed. */
    private record Entry(String word, Supplier<CommandLine> command) {}

    private CommandTree() {}

    /**
     * Adds the command that the first arguments name, because reading the annotations of all takes
     * longer than most commands run. Where an argument names none, it adds all, for help texts and
     * suggestions.
     */
    public static void addTo(CommandLine culver, String... arguments) {
        add(culver, "", List.of(arguments));
    }

    /**
     * @param path the words that lead to the parent, each followed by a space
     */
    private static void add(CommandLine parent, String path, List<String> arguments) {
        List<Entry> all = subcommands(parent.getCommand().getClass(), path);
        List<Entry> named =
                arguments.isEmpty()
                        ? List.of()
                        : all.stream()
                                .filter(it -> it.word().equals(arguments.getFirst()))
                                .toList();
        List<String> rest = named.isEmpty() ? List.of() : arguments.subList(1, arguments.size());
        for (Entry entry : named.isEmpty() ? all : named) {
            CommandLine added = entry.command().get();
            parent.addSubcommand(added);
            if (added.getCommand().getClass().isAnnotationPresent(Command.class)
                    || Operations.GROUPS.containsKey(path + entry.word())) {
                add(added, path + entry.word() + " ", rest);
            }
        }
    }

    /** In the order of the help: classes as they are listed, then the others alphabetically. */
    private static List<Entry> subcommands(Class<?> parent, String path) {
        List<Entry> others = new ArrayList<>();
        CommandLine.getCommandMethods(parent, null).forEach(it -> others.add(entry(it)));
        for (OperationType type : Operations.ALL) {
            String word = type.name().substring(type.name().lastIndexOf(' ') + 1);
            if (type.name().equals(path + word) && !type.description().isForConsole()) {
                others.add(new Entry(word, () -> OperationCommand.of(type, word)));
            }
        }
        Operations.GROUPS.forEach((name, text) -> {
            String word = name.substring(name.lastIndexOf(' ') + 1);
            if (name.equals(path + word)) {
                others.add(new Entry(word, () -> group(word, text, path.isEmpty())));
            }
        });
        others.sort(Comparator.comparing(Entry::word));
        List<Class<?>> classes = CLASSES.getOrDefault(path, List.of());
        // A command that uses the local disk has a class, though its work is an operation, too.
        classes.forEach(own -> others.removeIf(it -> it.word().equals(entry(own).word())));
        return Stream.concat(classes.stream().map(CommandTree::entry), others.stream()).toList();
    }

    /** Those further down inherit {@code --data}. */
    private static CommandLine group(String word, String text, boolean isAtTop) {
        CommandSpec spec = CommandSpec.wrapWithoutInspection(word).name(word);
        spec.usageMessage().description(text);
        if (isAtTop) {
            spec.addMixin("service", CommandSpec.forAnnotatedObject(new RunningService()));
        }
        return new CommandLine(spec);
    }

    private static Entry entry(AnnotatedElement command) {
        String word = command.getAnnotation(Command.class).name();
        return new Entry(word, () -> new CommandLine(command));
    }
}
