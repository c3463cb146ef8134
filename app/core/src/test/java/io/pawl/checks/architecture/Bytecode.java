// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.ClassReader;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.ClassVisitor;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.MethodVisitor;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.Opcodes;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/**
 * What ArchUnit does not import from a class file. It uses the copy of ASM in ArchUnit, so that the
 * tests run without the real one, as the distribution does.
 *
 * @param casts the names of the types that the class casts to
 * @param strings its string literals
 */
record Bytecode(List<String> casts, List<String> strings) {
  static Bytecode of(JavaClass type) {
    Bytecode found = new Bytecode(new ArrayList<>(), new ArrayList<>());
    try (InputStream file = type.getSource().orElseThrow().getUri().toURL().openStream()) {
      new ClassReader(file).accept(found.new Collector(), ClassReader.SKIP_DEBUG);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return found;
  }

  private final class Collector extends ClassVisitor {
    Collector() {
      super(Opcodes.ASM9);
    }

    @Override
    public MethodVisitor visitMethod(
        int access, String name, String descriptor, String signature, String[] exceptions) {
      return new MethodVisitor(Opcodes.ASM9) {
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
