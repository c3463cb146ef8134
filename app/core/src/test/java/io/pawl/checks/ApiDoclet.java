// SPDX-License-Identifier: Apache-2.0
package io.pawl.checks;

import com.sun.source.doctree.ReferenceTree;
import com.sun.source.util.DocTreePath;
import com.sun.source.util.DocTreePathScanner;
import com.sun.source.util.DocTrees;
import java.util.LinkedHashSet;
import java.util.Set;
import javax.lang.model.element.Element;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;
import javax.tools.Diagnostic;
import jdk.javadoc.doclet.DocletEnvironment;
import jdk.javadoc.doclet.StandardDoclet;
import org.jspecify.annotations.Nullable;

/// Generates the usual pages, but fails if a comment links to a part of Pawl that has no page. The
/// standard doclet silently renders such a link as plain text.
public final class ApiDoclet extends StandardDoclet {
  @Override
  public boolean run(DocletEnvironment environment) {
    Set<Element> documented = new LinkedHashSet<>(environment.getIncludedElements());
    for (TypeElement type : ElementFilter.typesIn(environment.getIncludedElements())) {
      environment.getElementUtils().getAllMembers(type).stream()
          .filter(ApiDoclet::isExposed)
          .forEach(documented::add);
    }
    documented.forEach(new LinkChecker(environment)::check);
    return super.run(environment);
  }

  private static boolean isExposed(Element element) {
    return element.getModifiers().contains(Modifier.PUBLIC)
        || element.getModifiers().contains(Modifier.PROTECTED);
  }

  private static final class LinkChecker
      extends DocTreePathScanner<@Nullable Void, @Nullable Void> {
    private final DocletEnvironment environment;
    private final DocTrees trees;

    LinkChecker(DocletEnvironment environment) {
      this.environment = environment;
      this.trees = environment.getDocTrees();
    }

    void check(Element element) {
      var comment = trees.getDocCommentTree(element);
      if (comment != null) {
        scan(new DocTreePath(trees.getPath(element), comment), null);
      }
    }

    @Override
    public @Nullable Void visitReference(ReferenceTree link, @Nullable Void unused) {
      DocTreePath path = getCurrentPath();
      Element target = trees.getElement(path);
      if (target != null && isOwn(target) && !environment.isIncluded(target)) {
        trees.printMessage(
            Diagnostic.Kind.ERROR,
            link + " is not API. Remove the link.",
            link,
            path.getDocComment(),
            path.getTreePath().getCompilationUnit());
      }
      return null;
    }

    private boolean isOwn(Element element) {
      return environment.getElementUtils().getPackageOf(element).toString().startsWith("io.pawl.");
    }
  }
}
