package dlsms.http;

import dlsms.engine.hash.Sha256;
import dlsms.integration.language.Translations;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Serves the pages' scripts, styles and texts. A file's URL changes whenever its content does, so browsers can cache it
 * forever. Thread-safe.
 *
 * <p>Scripts and styles are at {@code /static/BUILD/NAME}, where BUILD identifies the build. Staff can change texts at
 * any time, so the URLs of texts contain a second version, TEXTS:
 * {@code /static/BUILD/TEXTS/GROUP/PREFERRED-LANGUAGES.js}.
 *
 * <p>Only the HTML is revalidated, and nginx keeps it for a second. A node answers another build's URL with 404, and
 * nginx then asks the next node. The service worker shows a new version only if all its files arrive within two
 * seconds. A screen whose files didn't arrive reloads itself.
 */
final class PageBundles {

    private static final String PREFIX = "/static/";
    private static final int VERSION_CHARS = 16;
    private static final String MANIFEST = "manifest";

    private static final Pattern TEXTS_PATH =
            Pattern.compile("([0-9a-f]+)/([a-z]+)/([A-Za-z0-9,-]{2,250})\\.(?:js|webmanifest)");

    /** The files that {@code src/main/bundle} writes. */
    private static final List<String> FILES = List.of(
            "icon.svg",
            "student.js",
            "student.css",
            "extras.js",
            "extras.css",
            "staff.js",
            "staff.css",
            "hall.js",
            "hall.css",
            "here.js",
            "here.css",
            "codes.js",
            "codes.css",
            "draw.js",
            "draw.css",
            "rooms.js",
            "rooms.css",
            "help.css",
            "link.js");

    /** The sections of a language file that a page gets with one request. */
    private static final Map<String, List<String>> SECTIONS_BY_GROUP = Map.of(
            "student", List.of("student", "refusals", "account"),
            "dates", List.of("dates"),
            "staff", List.of("student", "refusals", "account", "hall", "staff"),
            "rooms", List.of("student", "refusals", "rooms"),
            "other", List.of("student", "refusals", "account", "hall", "draw"));

    /**
     * The beginnings of keys that only other pages show, such as refusals of staff's actions. Leaving them out keeps
     * the students' first view small.
     */
    private static final Map<String, List<String>> UNUSED_BY_GROUP = Map.of(
            "student",
            List.of(
                    "link.",
                    "SEAT_FEATURE_REQUESTED",
                    "SEAT_FEATURE_IN_USE",
                    "SEAT_HAS_RESERVATIONS",
                    "PLACE_IN_USE",
                    "PLACE_NAME_TAKEN",
                    "PREVIEW_OUTDATED",
                    "OWN_ACCOUNT",
                    "ACCOUNT_KIND_FIXED",
                    "REASON_NEEDED",
                    "REQUEST_ENTITY_TOO_LARGE",
                    "NOT_OVER",
                    "NOT_A_NO_SHOW",
                    "NO_SIMILAR_SEAT",
                    "CARD_TAKEN",
                    "CLOSING_HITS_",
                    "SETTINGS_CHANGED",
                    "NUMBER_",
                    "SUBSTITUTE_",
                    "NO_KEY_OUT",
                    "NO_REMINDER_DUE",
                    "DEVICE_KEY_",
                    "NOT_AWAITING_APPROVAL",
                    "NO_OPEN_REPORT",
                    "ALREADY_DRAWN",
                    "NOT_LEADER",
                    "PICTURE_UNKNOWN",
                    "METHOD_NOT_ALLOWED",
                    "SEAT_OR_BRANCH_NEEDED",
                    "BUSY-screen"));

    /** Defers reading the files until the first use. */
    private static final class Build {
        static final Map<String, ResponseBody> CONTENTS = new TreeMap<>();
        static final String PATH;

        static {
            FILES.forEach(name -> CONTENTS.put(name, ResponseBody.of(JarFiles.readText("bundles/" + name))));
            var all = new StringBuilder(JarFiles.readText("pages/manifest.webmanifest"));
            CONTENTS.values().forEach(content -> all.append(content.etag()));
            all.append(new TreeMap<>(SECTIONS_BY_GROUP)).append(UNUSED_BY_GROUP);
            Translations.bundled()
                    .names()
                    .keySet()
                    .forEach(tag -> all.append(JarFiles.readText("languages/" + tag + ".json")));
            PATH = PREFIX + versionHash(all.toString());
        }
    }

    private final Supplier<Translations> translations;
    private final PageTexts texts;
    private final PageTemplates templates;

    PageBundles(Supplier<Translations> translations, PageTexts texts, PageTemplates templates) {
        this.translations = translations;
        this.texts = texts;
        this.templates = templates;
    }

    private static String versionHash(String content) {
        return Sha256.hex(content).substring(0, VERSION_CHARS);
    }

    static String filesPath() {
        return Build.PATH;
    }

    static String textsPath(Translations currentTexts) {
        return Build.PATH + "/" + textsVersion(currentTexts);
    }

    private static String textsVersion(Translations currentTexts) {
        return currentTexts.customTextsHash().substring(0, VERSION_CHARS);
    }

    void addTo(Router router) {
        router.route().order(StaticPages.ROUTE_ORDER).handler(this::handle);
    }

    private void handle(RoutingContext context) {
        String path = context.request().path();
        if (!path.startsWith(PREFIX)
                || !StaticPages.READ_METHODS.contains(context.request().method())) {
            context.next();
        } else if (!path.startsWith(Build.PATH + "/")
                || !sendIfExists(context, path.substring(Build.PATH.length() + 1))) {
            // Don't let the 404 be cached. During an upgrade, another node may have this version of the file, and nginx
            // tries the next node.
            context.response().putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
            context.fail(404);
        }
    }

    /** Returns false if there is no such file. */
    private boolean sendIfExists(RoutingContext context, String name) {
        ResponseBody file = Build.CONTENTS.get(name);
        if (file != null) {
            Responses.sendCacheable(context, StaticPages.contentType(name), file, Responses.CACHE_FOREVER);
            return true;
        }
        Matcher parts = TEXTS_PATH.matcher(name);
        if (!parts.matches()) {
            return false;
        }
        Translations currentTexts = translations.get();
        Optional<ResponseBody> content =
                translatedBundle(currentTexts, parts.group(2), parts.group(3).split(","));
        // The URL contains a version of the texts. If staff have changed the texts since that version, send the current
        // texts, but don't let them be cached under this URL.
        String cacheControl = parts.group(1).equals(textsVersion(currentTexts)) ? Responses.CACHE_FOREVER : "no-cache";
        content.ifPresent(
                found -> Responses.sendCacheable(context, StaticPages.contentType(name), found, cacheControl));
        return content.isPresent();
    }

    private Optional<ResponseBody> translatedBundle(
            Translations currentTexts, String group, String[] preferredLanguages) {
        return group.equals(MANIFEST)
                ? Optional.of(templates.render(currentTexts, preferredLanguages, "/manifest.webmanifest"))
                : Optional.ofNullable(SECTIONS_BY_GROUP.get(group))
                        .map(sections -> texts.sectionsModule(
                                currentTexts,
                                preferredLanguages,
                                sections,
                                UNUSED_BY_GROUP.getOrDefault(group, List.of())));
    }
}
