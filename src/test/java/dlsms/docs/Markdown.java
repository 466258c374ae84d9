package dlsms.docs;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns the program's help texts into Markdown. */
public final class Markdown {

    private static final int LINE_CHARS_MAX = 120;

    /** Code, options, and the words that Markdown would turn into links, emphasis or tags. */
    private static final Pattern LITERAL = Pattern.compile("`[^`]*`|(?<![\\w-])--[a-z][a-z-]*"
            + "|'\\w[^']*<[^']*'|'\\*\\.'|[^\\s(`]*(://|[@|*<{])(\\S*[^\\s.,;:)]|\\.{3})?");

    private Markdown() {}

    /** Returns a list item with the term as code and its description, wrapped at the manual's line length. */
    public static String item(String term, String description) {
        String text = LITERAL.matcher(description)
                .replaceAll(literal ->
                        Matcher.quoteReplacement("`" + literal.group().replaceAll("['`]", "") + "`"));
        return wrapped("- `" + term + "`: " + text, "  ");
    }

    /** Breaks the text into lines, and indents all but the first. */
    public static String wrapped(String text, String indent) {
        var lines = new StringBuilder();
        int lineStart = 0;
        for (String word : text.split("\\s+")) {
            if (lines.length() - lineStart + 1 + word.length() > LINE_CHARS_MAX) {
                lineStart = lines.append('\n').length();
                lines.append(indent);
            } else if (!lines.isEmpty()) {
                lines.append(' ');
            }
            lines.append(word);
        }
        return lines.append('\n').toString();
    }
}
