package io.meshspan.codegen.semconv;

import com.sun.source.doctree.DeprecatedTree;
import com.sun.source.doctree.DocCommentTree;
import com.sun.source.doctree.DocTree;
import com.sun.source.doctree.EntityTree;
import com.sun.source.doctree.LinkTree;
import com.sun.source.doctree.LiteralTree;
import com.sun.source.doctree.StartElementTree;
import com.sun.source.doctree.TextTree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.TreePath;
import java.util.List;

/**
 * The Javadoc of a constant as plain text.
 *
 * @param brief first paragraph
 * @param deprecated text of the deprecation, or ""
 */
record Description(String brief, String deprecated) {
  static Description of(DocTrees docs, TreePath path) {
    DocCommentTree comment = docs.getDocCommentTree(path);
    if (comment == null) {
      return new Description("", "");
    }
    String deprecated =
        comment.getBlockTags().stream()
            .filter(DeprecatedTree.class::isInstance)
            .map(tag -> firstParagraph(docs, ((DeprecatedTree) tag).getBody()))
            .findFirst()
            .orElse("");
    return new Description(firstParagraph(docs, comment.getFullBody()), deprecated);
  }

  private static String firstParagraph(DocTrees docs, List<? extends DocTree> parts) {
    StringBuilder text = new StringBuilder();
    for (DocTree part : parts) {
      if (part instanceof StartElementTree element && element.getName().contentEquals("p")) {
        break;
      }
      text.append(textOf(docs, part));
    }
    return text.toString().strip().replaceAll("\\s+", " ");
  }

  private static String textOf(DocTrees docs, DocTree part) {
    if (part instanceof TextTree text) {
      return text.getBody();
    } else if (part instanceof LiteralTree code) {
      return code.getBody().getBody();
    } else if (part instanceof EntityTree entity) {
      return docs.getCharacters(entity);
    } else if (part instanceof LinkTree link) {
      return link.getLabel().isEmpty()
          ? link.getReference().getSignature().replaceFirst(".*#", "")
          : firstParagraph(docs, link.getLabel());
    }
    return "";
  }
}
