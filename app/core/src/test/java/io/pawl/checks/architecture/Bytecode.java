// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.architecture;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.toSet;

import com.google.common.io.Resources;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.ClassReader;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.ClassVisitor;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.ClassWriter;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.MethodVisitor;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.Opcodes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// What ArchUnit does not import from a class file. It uses the copy of ASM in ArchUnit, so that
/// the tests run without the real one, as the distribution does.
///
/// @param casts the names of the types that the class casts to
/// @param strings its string literals
/// @param synchronizers the names of its methods that take a monitor, for their whole body or a
///   block
record Bytecode(List<String> casts, List<String> strings, List<String> synchronizers) {
  private static final Pattern PAWL_CLASS = Pattern.compile("io/pawl/[\\w/$-]+");

  static Bytecode of(String className) {
    Bytecode found = new Bytecode(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    new ClassReader(fileOf(className)).accept(found.new Collector(), ClassReader.SKIP_DEBUG);
    return found;
  }

  /// Returns the names of Pawl's classes that a class uses.
  static Set<String> pawlClassesIn(String className) {
    ClassWriter copy = new ClassWriter(0);
    new ClassReader(fileOf(className)).accept(new WithoutNesting(copy), ClassReader.SKIP_DEBUG);
    return PAWL_CLASS
        .matcher(new String(copy.toByteArray(), ISO_8859_1))
        .results()
        .map(name -> name.group().replace('/', '.'))
        .collect(toSet());
  }

  private static byte[] fileOf(String className) {
    try {
      return Resources.toByteArray(Resources.getResource(className.replace('.', '/') + ".class"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Drops the tables of nested classes, which name an enclosing class even if it is not used.
  private static final class WithoutNesting extends ClassVisitor {
    WithoutNesting(ClassVisitor next) {
      super(Opcodes.ASM9, next);
    }

    @Override
    public void visitNestHost(String host) {}

    @Override
    public void visitNestMember(String member) {}

    @Override
    public void visitInnerClass(String name, String outerName, String innerName, int access) {}
  }

  private final class Collector extends ClassVisitor {
    Collector() {
      super(Opcodes.ASM9);
    }

    @Override
    public MethodVisitor visitMethod(
        int access, String name, String descriptor, String signature, String[] exceptions) {
      if ((access & Opcodes.ACC_SYNCHRONIZED) != 0) {
        synchronizers.add(name);
      }
      return new MethodVisitor(Opcodes.ASM9) {
        @Override
        public void visitInsn(int opcode) {
          if (opcode == Opcodes.MONITORENTER) {
            synchronizers.add(name);
          }
        }

        @Override
        public void visitTypeInsn(int opcode, String type) {
          if (opcode == Opcodes.CHECKCAST) {
            casts.add(type.replace('/', '.'));
          }
        }

        @Override
        public void visitLdcInsn(Object constant) {
          if (constant instanceof String string) {
            strings.add(string);
          }
        }
      };
    }
  }
}
