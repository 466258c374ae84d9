package dlsms.http;

import java.net.URI;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.ext.heading.anchor.IdGenerator;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.CustomNode;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;

/**
 * The text of the {@link Manual} from one heading to the next.
 *
 * @param heading empty for the text below the page's title
 * @param passages the paragraphs, list items, table rows and code blocks, as plain text
 */
record HelpSection(String path, String pageTitle, String heading, String address, List<String> passages) {

    /** Returns the sections of all pages, which it finds by following the links from the table of contents. */
    static List<HelpSection> readAll() {
        List<HelpSection> sections = new ArrayList<>();
        Set<String> found = new HashSet<>(Set.of(Manual.CONTENTS_PAGE));
        var unread = new ArrayDeque<>(found);
        while (!unread.isEmpty()) {
            var page = new PageReader(unread.remove());
            HelpHtml.parse(page.path).accept(page);
            if (!page.path.equals(Manual.CONTENTS_PAGE)) {
                sections.addAll(page.sections);
            }
            page.linkedPages.stream().filter(found::add).forEach(unread::add);
        }
        return sections;
    }

    private static final class PageReader extends AbstractVisitor {

        private final String path;
        private final List<HelpSection> sections = new ArrayList<>();
        private final List<String> linkedPages = new ArrayList<>();
        private final IdGenerator anchors = IdGenerator.builder().build();

        PageReader(String path) {
            this.path = path;
        }

        @Override
        public void visit(Heading heading) {
            String text = HelpHtml.plainText(heading);
            String anchor = anchors.generateId(text);
            String address = Manual.addressOf(path);
            sections.add(
                    sections.isEmpty()
                            ? new HelpSection(path, text, "", address, new ArrayList<>())
                            : new HelpSection(
                                    path,
                                    sections.getFirst().pageTitle(),
                                    text,
                                    address + "#" + anchor,
                                    new ArrayList<>()));
        }

        @Override
        public void visit(Paragraph paragraph) {
            addPassage(paragraph);
        }

        @Override
        public void visit(FencedCodeBlock code) {
            addPassage(code);
        }

        @Override
        public void visit(CustomNode node) {
            if (node instanceof TableRow) {
                addPassage(node);
            } else {
                visitChildren(node);
            }
        }

        @Override
        public void visit(Link link) {
            URI target = URI.create(path).resolve(link.getDestination());
            if (!target.isAbsolute() && Manual.isPage(target.getPath()) && Manual.has(target.getPath())) {
                linkedPages.add(target.getPath());
            }
        }

        private void addPassage(Node node) {
            sections.getLast().passages().add(HelpHtml.plainText(node));
            visitChildren(node);
        }
    }
}
