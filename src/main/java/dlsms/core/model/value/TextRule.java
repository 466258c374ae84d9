package dlsms.core.model.value;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * The text inputs of the API, each with its field name and maximum length. Inputs are validated before a command is
 * created.
 */
public enum TextRule {
    STUDENT_ID("student_id", 64),
    NAME("name", 200),
    BRANCH("branch", 100),
    AREA("area", 100),
    LABEL("label", 80),
    FEATURE_NAME("name", 50),
    REASON("reason", 200),
    GROUP("group", 50),
    FLOOR("floor", 50),
    CONTACT("contact", 200),
    NOTE("note", 200),
    DESCRIPTION("descriptions", 300),
    EXPLANATION("explanation", 200),
    ROOM_QUESTION("room_question", 100),
    ROOM_ANSWER("room_answer", 200),
    PROBLEM_DESCRIPTION("description", 200),
    PUBLIC_NOTICE("text", 200),
    CARD("card", 64),
    /** The title of an allocation, or the name of the published number that decides its draw. */
    TITLE("title", 120),
    /** The URL of the page that publishes a draw's public number. */
    URL("url", 300),
    /** The number on the key of a locker or carrel. */
    KEY("key", 20),
    /** The student ID or email address of a guest. */
    GUEST("guests", 254),
    EMAIL("email", 254),
    LANGUAGE("language", 35),
    MESSAGE_PREFERENCES("messages", 200),
    /** A browser's address at its push service. */
    ENDPOINT("endpoint", 1_000),
    /** A sign-in service of the university. */
    ISSUER("issuer", 500),
    /** A person's id at a sign-in service. */
    SUBJECT("subject", 500),
    SOURCE_ID("source_id", 64),
    REQUEST_ID("request_id", 64),
    MESSAGE("message", 1_000),
    OPERATION("operation", 65_536),
    /** Limited to 72 bytes, because bcrypt would ignore the rest. */
    PASSWORD("password", 72);

    /**
     * Names that are special in URL paths: "-" means all branches, and HTTP clients treat "." and ".." as relative path
     * segments.
     */
    private static final List<String> RESERVED_PATH_SEGMENTS = List.of("-", ".", "..");

    public static final int PASSWORD_CHARS_MIN = 8;

    private final String fieldName;
    private final int maxLength;

    TextRule(String fieldName, int maxLength) {
        this.fieldName = fieldName;
        this.maxLength = maxLength;
    }

    /** Returns the field's name in requests. */
    public String field() {
        return fieldName;
    }

    /** Returns the maximum length: in UTF-8 bytes for a password, otherwise in code points. */
    public int maxLength() {
        return maxLength;
    }

    /** Returns an error message if the input is invalid. An empty string is valid. */
    public Optional<String> problem(String text) {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        // A code point takes at most two chars, so longer strings can be rejected without counting code points.
        if (text.length() > 2 * maxLength || lengthOf(text) > maxLength) {
            return Optional.of(fieldName + " is longer than " + maxLength + " " + lengthUnit());
        }
        return containsForbiddenChar(text)
                ? Optional.of(fieldName + " must not contain control characters")
                : Optional.empty();
    }

    /**
     * Like {@link #problem}, but also rejects blank strings, short passwords, and branch or area names that cannot be
     * used in a URL path.
     */
    public Optional<String> validateRequired(String text) {
        if (text.isBlank()) {
            return Optional.of(fieldName + " must not be empty");
        }
        if (this == PASSWORD
                && lengthOf(text) <= maxLength
                && text.codePointCount(0, text.length()) < PASSWORD_CHARS_MIN) {
            return Optional.of(fieldName + " must have at least " + PASSWORD_CHARS_MIN + " characters");
        }
        if ((this == BRANCH || this == AREA) && RESERVED_PATH_SEGMENTS.contains(text.strip())) {
            return Optional.of(fieldName + " must be a name: '" + text + "' has another meaning in addresses");
        }
        return problem(text);
    }

    private int lengthOf(String text) {
        return this == PASSWORD ? text.getBytes(StandardCharsets.UTF_8).length : text.codePointCount(0, text.length());
    }

    private String lengthUnit() {
        return this == PASSWORD ? "bytes" : "characters";
    }

    private boolean containsForbiddenChar(String text) {
        for (int index = 0; index < text.length(); index = text.offsetByCodePoints(index, 1)) {
            if (isForbidden(text.codePointAt(index))) {
                return true;
            }
        }
        return false;
    }

    private boolean isForbidden(int codePoint) {
        boolean isMultiline = this == MESSAGE || this == OPERATION;
        if (codePoint == '\n' || codePoint == '\t') {
            return !isMultiline;
        }
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL, Character.SURROGATE, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR ->
                true;
            default -> false;
        };
    }
}
