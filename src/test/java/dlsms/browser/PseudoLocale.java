package dlsms.browser;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A right-to-left language with long words. It spells each English word in Hebrew letters and doubles the vowels, which
 * makes it about 40 % longer. Brackets around each text distinguish it from data.
 */
public final class PseudoLocale {

    /** ISO 639 reserves this tag for local use. */
    public static final String TAG = "qaa";

    private static final Pattern PLACEHOLDER_OR_LETTER = Pattern.compile("\\{\\{\\w+}}|[A-Za-z]");

    private PseudoLocale() {}

    /** Returns the content of the language file. */
    public static String file() {
        JsonObject file = JsonParser.parseString(Page.resource("/dlsms/languages/en.json"))
                .getAsJsonObject();
        for (JsonElement section : file.asMap().values()) {
            section.getAsJsonObject()
                    .asMap()
                    .replaceAll((key, text) -> new JsonPrimitive("⟦" + spell(text.getAsString()) + "⟧"));
        }
        file.add(
                "language",
                DevTools.JSON.toJsonTree(Map.of("name", spell("Test"), "direction", "rtl", "formats", "he")));
        return file.toString();
    }

    private static String spell(String english) {
        return PLACEHOLDER_OR_LETTER.matcher(english).replaceAll(match -> {
            char first = Character.toLowerCase(match.group().charAt(0));
            return first == '{'
                    ? match.group()
                    : Character.toString('א' + first - 'a').repeat("aeiou".indexOf(first) < 0 ? 1 : 2);
        });
    }
}
