package io.culver.standalone.operator;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Omits calls from a compiled class of the product, which therefore needs no switch for mutants.
 *
 * @param type the class, below {@code io.culver}
 * @param method has the calls, itself or in its lambdas
 * @param called the name of the method that is no longer called
 * @param result pushes what the call returns instead
 */
record Mutation(String type, String method, String called, Consumer<CodeBuilder> result) {
    static Mutation omitting(String type, String method, String called) {
        return new Mutation(type, method, called, _ -> {});
    }

    static Mutation answering(String type, String method, String called, boolean answer) {
        return new Mutation(type, method, called, it -> it.loadConstant(answer ? 1 : 0));
    }

    /** The call returns what a static method without parameters does, such as {@code List.of}. */
    static Mutation answering(
            String type, String method, String called, Class<?> result, String factory) {
        ClassDesc owner = ClassDesc.of(result.getName());
        return new Mutation(
                type,
                method,
                called,
                it ->
                        it.invokestatic(
                                owner, factory, MethodTypeDesc.of(owner), result.isInterface()));
    }

    Class<?> target() throws ClassNotFoundException {
        return Class.forName("io.culver." + type);
    }

    byte[] original() throws IOException {
        try (InputStream in =
                Mutation.class.getResourceAsStream(
                        "/io/culver/" + type.replace('.', '/') + ".class")) {
            return Objects.requireNonNull(in, type).readAllBytes();
        }
    }

    /** Fails if the product has no such call any more. */
    byte[] mutated() throws IOException {
        var isFound = new AtomicBoolean();
        CodeTransform omission =
                (code, element) -> {
                    if (element instanceof InvokeInstruction call
                            && call.name().equalsString(called)) {
                        isFound.set(true);
                        dropArguments(code, call);
                        result.accept(code);
                    } else {
                        code.with(element);
                    }
                };
        ClassFile files = ClassFile.of();
        byte[] changed =
                files.transformClass(
                        files.parse(original()),
                        ClassTransform.transformingMethodBodies(this::isChanged, omission));
        assertTrue(isFound.get(), "%s.%s does not call %s".formatted(type, method, called));
        return changed;
    }

    private boolean isChanged(MethodModel candidate) {
        String name = candidate.methodName().stringValue();
        return name.equals(method) || name.startsWith("lambda$" + method + "$");
    }

    private static void dropArguments(CodeBuilder code, InvokeInstruction call) {
        for (ClassDesc parameter : call.typeSymbol().parameterList().reversed()) {
            if (TypeKind.from(parameter).slotSize() == 2) {
                code.pop2();
            } else {
                code.pop();
            }
        }
        if (call.opcode() != Opcode.INVOKESTATIC) {
            code.pop();
        }
    }
}
