package dlsms.http;

import dlsms.integration.language.Html;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.commonmark.renderer.text.TextContentRenderer;

/** Renders a page of the {@link Manual} as HTML, with the anchors that GitHub gives its headings. */
final class HelpHtml {

    private static final List<Extension> EXTENSIONS =
            List.of(TablesExtension.create(), HeadingAnchorExtension.create());

    /** The manual's folder in the source code. */
    private static final String FOLDER = "docs/";

    private static final String TEMPLATE = """
            <!doctype html>
            <html lang="en">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <title>%1$s</title>
            <link rel="icon" href="%2$s/icon.svg" type="image/svg+xml">
            <link rel="stylesheet" href="%2$s/help.css">
            </head>
            <body>
            <header><a href="%3$s">All help topics</a> <small>The help is in English only.</small></header>
            <main>
            %4$s</main>
            </body>
            </html>
            """;

    private HelpHtml() {}

    /** @param path the page's path, relative to docs/. The page must begin with its title. */
    static String render(String path) {
        String markdown = new String(Manual.read(path), StandardCharsets.UTF_8);
        Node page = Parser.builder().extensions(EXTENSIONS).build().parse(markdown);
        page.accept(new AbstractVisitor() {
            @Override
            public void visit(Link link) {
                rewriteLink(link, URI.create(FOLDER + path));
            }
        });
        String title = TextContentRenderer.builder().build().render(page.getFirstChild());
        String body = HtmlRenderer.builder()
                .extensions(EXTENSIONS)
                .attributeProviderFactory(context -> HelpHtml::makeScrollableByKeyboard)
                .build()
                .render(page);
        return TEMPLATE.formatted(Html.escape(title), PageBundles.filesPath(), Manual.ADDRESS, body);
    }

    /**
     * Replaces a link's relative path with the address at which the node serves that file. A link to a file outside the
     * manual becomes plain text with the file's path.
     */
    private static void rewriteLink(Link link, URI page) {
        URI target = page.resolve(link.getDestination());
        if (target.isAbsolute()) {
            return;
        }
        String path = target.getPath();
        if (path.startsWith(FOLDER) && Manual.has(path.substring(FOLDER.length()))) {
            String anchor = target.getFragment() == null ? "" : "#" + target.getFragment();
            link.setDestination(Manual.addressOf(path.substring(FOLDER.length())) + anchor);
            return;
        }
        while (link.getFirstChild() != null) {
            link.insertBefore(link.getFirstChild());
        }
        List.of(new Text(" ("), new Code(path), new Text(" in the source code)"))
                .forEach(link::insertBefore);
        link.unlink();
    }

    private static void makeScrollableByKeyboard(Node node, String tag, Map<String, String> attributes) {
        if (tag.equals("table") || tag.equals("pre")) {
            attributes.put("tabindex", "0");
        }
    }
}
