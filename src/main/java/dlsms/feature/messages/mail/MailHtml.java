package dlsms.feature.messages.mail;

import dlsms.feature.messages.text.MessageContent;
import dlsms.feature.messages.text.MessageText;
import dlsms.integration.language.Html;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Renders the HTML of an email: one column, and one button in each section. It uses only tables and inline styles, as
 * Outlook requires. Clients that support a dark mode use it if the reader prefers.
 */
final class MailHtml {

    private static final String TEMPLATE = readTemplate();
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-z]+)}");
    private static final String HEADING = "<h1 class=\"ink\" style=\"margin:0 0 12px;font-size:20px;line-height:1.3;"
            + "font-weight:600;color:#17202e\">%s</h1>\n";
    private static final String SEPARATOR = "<hr style=\"margin:24px 0;border:0;border-top:1px solid #b3bdcc\">\n";
    private static final String PARAGRAPH =
            "<p class=\"%s\" style=\"margin:0 0 8px;font-size:16px;line-height:1.45;color:%s\">%s</p>\n";
    private static final String LINK = "<a class=\"link\" href=\"%s\" style=\"color:#1d4f91\">%s</a>";

    /** The box around the next step. It is a table, because Outlook ignores padding on paragraphs. */
    private static final String NEXT_STEP = "<table role=\"presentation\" width=\"100%%\" cellpadding=\"0\""
            + " cellspacing=\"0\" border=\"0\" style=\"margin:4px 0 12px\"><tr><td class=\"step\" bgcolor=\"#fff0d6\""
            + " style=\"padding:10px 12px;border-%s:4px solid #9a5b00;border-radius:6px;font-size:16px;"
            + "line-height:1.45;color:#17202e\">%s</td></tr></table>\n";

    /** The button's HTML. Outlook ignores padding on links, so the table cell has the colour and the link fills it. */
    private static final String BUTTON = "<table role=\"presentation\" cellpadding=\"0\" cellspacing=\"0\" border=\"0\""
            + " style=\"margin:20px 0 16px\"><tr><td class=\"button\" bgcolor=\"#1d4f91\" align=\"center\""
            + " style=\"border-radius:12px\"><a href=\"%s\" style=\"display:inline-block;padding:14px 28px;"
            + "font-size:17px;font-weight:600;color:#ffffff;text-decoration:none\">%s</a></td></tr></table>\n";

    private MailHtml() {}

    /** @param footer the library's name, and a link to the page with the message settings */
    static String render(MailText text, List<MessageContent.Link> footer) {
        Map<String, String> values = Map.of(
                "language",
                text.language().tag(),
                "direction",
                text.language().direction(),
                "start",
                text.language().isRightToLeft() ? "right" : "left",
                "own",
                customParagraph(text),
                "subject",
                Html.escape(text.subject()),
                "sections",
                text.sections().stream().map(MailHtml::section).collect(Collectors.joining(SEPARATOR)),
                "footer",
                footer.stream()
                        .map(each -> each.url().toString().isEmpty() ? Html.escape(each.label()) : link(LINK, each))
                        .collect(Collectors.joining(" · ")));
        return PLACEHOLDER.matcher(TEMPLATE).replaceAll(each -> Matcher.quoteReplacement(values.get(each.group(1))));
    }

    private static String section(MailText.Section section) {
        var html =
                new StringBuilder(HEADING.formatted(Html.escape(section.text().subject())));
        html.append(paragraphs(section.text()));
        section.links().stream().limit(1).forEach(each -> html.append(link(BUTTON, each)));
        section.links().stream()
                .skip(1)
                .forEach(each -> html.append(PARAGRAPH.formatted("ink", "#17202e", link(LINK, each))));
        return html.toString();
    }

    private static String paragraphs(MessageText text) {
        var html = new StringBuilder();
        if (!text.advice().isEmpty()) {
            html.append(PARAGRAPH.formatted("ink", "#17202e", Html.escape(text.advice())));
        }
        if (!text.nextStep().isEmpty()) {
            html.append(NEXT_STEP.formatted(
                    text.language().isRightToLeft() ? "right" : "left", Html.escape(text.nextStep())));
        }
        text.details().forEach(each -> html.append(PARAGRAPH.formatted("soft", "#566072", Html.escape(each))));
        return html.toString();
    }

    private static String customParagraph(MailText text) {
        String lines = text.customParagraph().stream().map(Html::escape).collect(Collectors.joining("<br>"));
        return lines.isEmpty() ? "" : PARAGRAPH.formatted("soft", "#566072", lines);
    }

    private static String link(String template, MessageContent.Link link) {
        return template.formatted(Html.escape(link.url().toString()), Html.escape(link.label()));
    }

    private static String readTemplate() {
        try (InputStream file = MailHtml.class.getResourceAsStream("mail.html")) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("mail.html can't be read", e);
        }
    }
}
