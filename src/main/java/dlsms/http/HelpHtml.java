package dlsms.http;

import dlsms.integration.language.Html;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.NodeRenderer;
import org.commonmark.renderer.html.HtmlRenderer;
import org.commonmark.renderer.text.TextContentNodeRendererContext;
import org.commonmark.renderer.text.TextContentRenderer;

/** Renders a page of the {@link Manual} as HTML, with the anchors that GitHub gives its headings. */
final class HelpHtml {

    private static final List<Extension> EXTENSIONS =
            List.of(TablesExtension.create(), HeadingAnchorExtension.create());

    /** The rest of a longer search is ignored. */
    static final int QUERY_CHARS_MAX = 200;

    private static final int EXCERPT_CHARS_MAX = 300;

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
            <header>
            <a href="%3$s">All help topics</a>
            <form action="%3$s" role="search">
            <input type="search" name="q" value="%5$s" maxlength="%6$d" aria-label="Search the help" required>
            <button>Search</button>
            </form>
            <small>The help is in English only.</small>
            </header>
            <main>
            %4$s</main>
            </body>
            </html>
            """;

    private static final String NOTHING_FOUND = """
            <p>The help has none of these words. Try others, or see
            <a href="%s">what DL-SMS doesn't do</a>.</p>
            """.formatted(Manual.addressOf("reference/not-included.md"));

    private HelpHtml() {}

    /** @param path the page's path, relative to docs/ */
    static Node parse(String path) {
        return Parser.builder()
                .extensions(EXTENSIONS)
                .build()
                .parse(new String(Manual.read(path), StandardCharsets.UTF_8));
    }

    static String plainText(Node node) {
        return TextContentRenderer.builder()
                .extensions(EXTENSIONS)
                .nodeRendererFactory(LinkText::new)
                .build()
                .render(node)
                .strip();
    }

    /** Leaves out the addresses of links and pictures. */
    private record LinkText(TextContentNodeRendererContext context) implements NodeRenderer {

        @Override
        public Set<Class<? extends Node>> getNodeTypes() {
            return Set.of(Link.class, Image.class);
        }

        @Override
        public void render(Node link) {
            for (Node child = link.getFirstChild(); child != null; child = child.getNext()) {
                context.render(child);
            }
        }
    }

    /** @param path the page's path, relative to docs/. The page must begin with its title. */
    static String render(String path) {
        Node page = parse(path);
        page.accept(new AbstractVisitor() {
            @Override
            public void visit(Link link) {
                rewriteLink(link, URI.create(FOLDER + path));
            }
        });
        String body = HtmlRenderer.builder()
                .extensions(EXTENSIONS)
                .attributeProviderFactory(context -> HelpHtml::makeScrollableByKeyboard)
                .build()
                .render(page);
        return page(plainText(page.getFirstChild()), body, "");
    }

    static String renderResults(String query, List<HelpSearch.Result> results) {
        String list = results.stream()
                .map(HelpHtml::renderResult)
                .collect(Collectors.joining("", "<ol class=\"results\">\n", "</ol>\n"));
        return page("Search results", "<h1>Search results</h1>\n" + (results.isEmpty() ? NOTHING_FOUND : list), query);
    }

    private static String renderResult(HelpSearch.Result result) {
        HelpSection section = result.section();
        String title = section.pageTitle() + (section.heading().isEmpty() ? "" : " › " + section.heading());
        String excerpt = result.excerpt().length() > EXCERPT_CHARS_MAX
                ? result.excerpt().substring(0, EXCERPT_CHARS_MAX).replaceFirst("\\s+\\S*$", "") + " …"
                : result.excerpt();
        return "<li><a href=\"%s\">%s</a><p>%s</p></li>\n"
                .formatted(Html.escape(section.address()), Html.escape(title), Html.escape(excerpt));
    }

    private static String page(String title, String body, String query) {
        return TEMPLATE.formatted(
                Html.escape(title), PageBundles.filesPath(), Manual.ADDRESS, body, Html.escape(query), QUERY_CHARS_MAX);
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
