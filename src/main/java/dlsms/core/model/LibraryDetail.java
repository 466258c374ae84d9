package dlsms.core.model;

import dlsms.core.model.value.NamedField;
import dlsms.core.model.value.TextRule;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A setting other than the name, such as the logo or a link on the public pages. All but {@link #PUBLIC_ROOM_TIMES} and
 * the {@link PublicNotice} are library-wide.
 */
public enum LibraryDetail implements NamedField {
    COLOUR(
            Visibility.PUBLIC,
            7,
            LibraryDetail::hasContrastOnWhite,
            "a colour such as #1d4f91, with a contrast of 3 to white or more"),
    LOGO(
            Visibility.PUBLIC,
            100_000,
            LibraryDetail.PICTURE_PATTERN,
            "a PNG, JPEG, WebP or SVG picture, such as data:image/png;base64,iVBORw0K..."),
    IMPRINT_URL(Visibility.PUBLIC, 500, LibraryDetail.LINK_PATTERN, LibraryDetail.LINK_EXAMPLE),
    PRIVACY_URL(Visibility.PUBLIC, 500, LibraryDetail.LINK_PATTERN, LibraryDetail.LINK_EXAMPLE),
    ACCESSIBILITY_URL(Visibility.PUBLIC, 500, LibraryDetail.LINK_PATTERN, LibraryDetail.LINK_EXAMPLE),
    /**
     * The number of months after which unused accounts expire. Together with {@link #USE_NOTED_SINCE}, it stores an
     * {@code UnusedAccountExpiry}. Both values are set by a separate command and are not among the public details.
     */
    UNUSED_MONTHS(Visibility.INTERNAL, 3, "[0-9]+", "a number of months"),
    USE_NOTED_SINCE(Visibility.INTERNAL, 19, "[0-9]+", "microseconds since 1970"),
    /**
     * The version of the terms of use. Together with {@link #TERMS_TEXT} and {@link #TERMS_URL}, it stores the
     * {@link TermsOfUse}. These values are set by a separate command.
     */
    TERMS_VERSION(Visibility.INTERNAL, 9, "[0-9]+", "a number"),
    TERMS_TEXT(Visibility.INTERNAL, 20_000, "[\\n\\t[^\\p{Cc}\\p{Cs}]]*+", "plain text without control characters"),
    TERMS_URL(
            Visibility.INTERNAL,
            500,
            LibraryDetail.LINK_PATTERN,
            "an address such as https://library.example.org/terms"),
    /**
     * A marker that makes the audit log include the library-wide details. The audit rows of a stored record without the
     * marker keep their text, and so still pass the integrity check.
     */
    AUDITED(Visibility.INTERNAL, 1, "1", "1"),
    /** The language to use if a user's own language is unknown or unavailable. */
    DEFAULT_LANGUAGE(Visibility.PUBLIC, 35, "[A-Za-z0-9-]+", "a language tag, such as de"),
    /** The translations of {@link #TERMS_TEXT}, in the storage format of {@link TermsOfUse}. */
    TERMS_TRANSLATIONS(Visibility.INTERNAL, 100_000, "(?s).*", "text"),
    /** Set on a branch that shows the free times of its rooms without sign-in. */
    PUBLIC_ROOM_TIMES(Visibility.INTERNAL, 1, "1", "1"),
    /**
     * The default channels of messages. Together with {@link #EARLY_REMINDER_HOURS}, it stores the
     * {@link MessageDefaults}.
     */
    MESSAGE_CHANNELS(
            Visibility.INTERNAL,
            200,
            MessagePreferences.PATTERN,
            "choices such as 'reminders:mail+phone reservations:mail'"),
    EARLY_REMINDER_HOURS(Visibility.INTERNAL, 3, "[0-9]+", "a number of hours"),
    /** The library's own seat features, in the storage format of {@link OwnFeatures}. */
    SEAT_FEATURES(Visibility.INTERNAL, 300_000, "(?s).*", "text"),
    /** Together with {@link #NOTICE_END_TIME}, it stores a {@link PublicNotice}. */
    NOTICE_TEXT(Visibility.INTERNAL, 2 * TextRule.PUBLIC_NOTICE.maxLength(), ".*", "one line of text"),
    NOTICE_END_TIME(Visibility.INTERNAL, 19, "[0-9]+", "microseconds since 1970");

    private enum Visibility {
        /** A field of the API's {@code Library}, which anybody may read, and of {@code UpdateLibraryRequest}. */
        PUBLIC,
        /** Not a field of those messages. The feature that stores the value decides who may read and change it. */
        INTERNAL
    }

    /**
     * Matches an image data URL. The alternatives after the comma are the base64-encoded PNG, JPEG and WebP signatures.
     */
    private static final String PICTURE_PATTERN =
            "data:image/(?:(?:png|jpeg|webp);base64,(?:iVBORw0KGgo|/9j/|UklGR)" + "|svg\\+xml;base64,)[A-Za-z0-9+/]+=*";

    private static final String LINK_PATTERN = "https://[^\\s\"<>]+";
    private static final String LINK_EXAMPLE = "an address such as https://library.example.org/privacy";

    /** The minimum contrast ratio for graphics in WCAG 2.2 (1.4.11). */
    private static final double CONTRAST_MIN = 3;

    private final Visibility visibility;
    private final int charactersMax;
    private final Predicate<String> validator;
    private final String expectedFormat;

    LibraryDetail(Visibility visibility, int charactersMax, String pattern, String expectedFormat) {
        this(visibility, charactersMax, Pattern.compile(pattern).asMatchPredicate(), expectedFormat);
    }

    LibraryDetail(Visibility visibility, int charactersMax, Predicate<String> validator, String expectedFormat) {
        this.visibility = visibility;
        this.charactersMax = charactersMax;
        this.validator = validator;
        this.expectedFormat = expectedFormat;
    }

    /** Returns the publicly visible details. */
    public static LibraryDetail[] publicValues() {
        return Stream.of(values())
                .filter(each -> each.visibility == Visibility.PUBLIC)
                .toArray(LibraryDetail[]::new);
    }

    /** Returns the detail with this constant name, as stored on disk and in the log. */
    public static Optional<LibraryDetail> of(String name) {
        return Stream.of(values()).filter(each -> each.name().equals(name)).findFirst();
    }

    @Override
    public String fieldName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns why the value is invalid, if it is. An empty value is valid and removes the detail. */
    public Optional<String> findProblem(String value) {
        if (value.length() > charactersMax) {
            return Optional.of(fieldName() + " is longer than " + charactersMax + " characters");
        }
        return value.isEmpty() || validator.test(value)
                ? Optional.empty()
                : Optional.of(fieldName() + " must be " + expectedFormat);
    }

    private static boolean hasContrastOnWhite(String colour) {
        if (!colour.matches("#[0-9a-fA-F]{6}")) {
            return false;
        }
        int rgb = Integer.parseInt(colour.substring(1), 16);
        double luminance =
                0.2126 * toLinear(rgb >> 16) + 0.7152 * toLinear(rgb >> 8 & 0xff) + 0.0722 * toLinear(rgb & 0xff);
        return 1.05 / (luminance + 0.05) >= CONTRAST_MIN;
    }

    /** Converts an sRGB colour component (0 to 255) to linear intensity, as WCAG defines it. */
    private static double toLinear(int component) {
        double fraction = component / 255.0;
        return fraction <= 0.04045 ? fraction / 12.92 : Math.pow((fraction + 0.055) / 1.055, 2.4);
    }
}
