package dlsms.browser;

import java.util.HashMap;
import java.util.Map;

/** Special keys, for the text that tests type. Those without a character have one from Unicode's private use area. */
public final class Keys {

    public static final String ENTER = "\n";
    public static final String TAB = "\t";
    public static final String SPACE = " ";
    public static final String ESCAPE = "\uE000";
    public static final String DELETE = "\uE001";
    public static final String END = "\uE002";
    public static final String ARROW_RIGHT = "\uE003";
    public static final String ARROW_DOWN = "\uE004";

    /** Holds Ctrl while the next key is pressed. */
    public static final String CONTROL = "\uE005";

    /** Holds Shift while the next key is pressed. */
    public static final String SHIFT = "\uE006";

    private static final Map<String, Integer> MODIFIERS = Map.of(CONTROL, 2, SHIFT, 8);

    /** @param text what the key enters */
    private record Key(String name, int virtualCode, String text) {}

    private static final Map<String, Key> SPECIAL = Map.of(
            ENTER, new Key("Enter", 13, "\r"),
            TAB, new Key("Tab", 9, ""),
            SPACE, new Key(" ", 32, " "),
            ESCAPE, new Key("Escape", 27, ""),
            DELETE, new Key("Delete", 46, ""),
            END, new Key("End", 35, ""),
            ARROW_RIGHT, new Key("ArrowRight", 39, ""),
            ARROW_DOWN, new Key("ArrowDown", 40, ""));

    private Keys() {}

    /** Presses and releases the key of each character. */
    static void type(ChromiumTab tab, String text) {
        int modifier = 0;
        for (String character : text.codePoints().mapToObj(Character::toString).toList()) {
            if (!MODIFIERS.containsKey(character)) {
                press(tab, keyOf(character), modifier);
            }
            modifier = MODIFIERS.getOrDefault(character, 0);
        }
    }

    private static Key keyOf(String character) {
        int code = character.matches("[A-Za-z0-9]") ? Character.toUpperCase(character.charAt(0)) : 0;
        return SPECIAL.getOrDefault(character, new Key(character, code, character));
    }

    private static void press(ChromiumTab tab, Key key, int modifier) {
        var event = new HashMap<String, Object>();
        event.put("type", "keyDown");
        event.put("key", key.name());
        event.put("windowsVirtualKeyCode", key.virtualCode());
        event.put("text", modifier == 0 ? key.text() : "");
        event.put("modifiers", modifier);
        tab.call("Input.dispatchKeyEvent", event);
        event.put("type", "keyUp");
        tab.call("Input.dispatchKeyEvent", event);
    }
}
