package dlsms.integration.language;

import com.google.gson.GsonBuilder;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and writes language files, which have the format i18next JSON v4. */
public final class LanguageFiles {

    private static final String RESOURCE_FOLDER = "/dlsms/languages";
    private static final String EXTENSION = ".json";
    private static final int KEY_CHARS_MAX = 100;

    private static final Pattern ERROR_POSITION = Pattern.compile("line \\d+ column \\d+");

    private LanguageFiles() {}

    /** Reads all files that are part of the program. */
    static Map<String, Map<String, LocalizedText>> readBundled() {
        URI englishFile = URI.create(LanguageFiles.class
                .getResource(RESOURCE_FOLDER + "/en" + EXTENSION)
                .toString());
        try {
            if (englishFile.getScheme().equals("file")) {
                return readFolder(Path.of(englishFile).getParent());
            }
            try (FileSystem jar = FileSystems.newFileSystem(englishFile, Map.of())) {
                return readFolder(jar.getPath(RESOURCE_FOLDER));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the language files can't be read", e);
        }
    }

    private static Map<String, Map<String, LocalizedText>> readFolder(Path folder) throws IOException {
        var languages = new TreeMap<String, Map<String, LocalizedText>>();
        try (var files = Files.newDirectoryStream(folder, "*" + EXTENSION)) {
            for (Path file : files) {
                String tag =
                        file.getFileName().toString().replace(EXTENSION, "").replace('_', '-');
                try {
                    Map<String, String> entries = parse(Files.readAllBytes(file));
                    // Translation tools write empty texts for untranslated keys. Empty English texts are intentional.
                    entries.values().removeIf(text -> text.isEmpty() && !tag.equals(Translations.ENGLISH));
                    languages.put(tag, LocalizedText.groupByBaseKey(entries));
                } catch (ParseException e) {
                    throw new IOException(file + ": " + e.getMessage(), e);
                }
            }
        }
        return languages;
    }

    /** Returns a file with all texts of a language. */
    public static byte[] write(Language language) {
        String json = new GsonBuilder()
                .setPrettyPrinting()
                .disableHtmlEscaping()
                .create()
                .toJson(language.sections());
        return (json + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Returns a file's entries by full key, such as {@code email:loan.hash_one}.
     *
     * @throws ParseException if it is not a language file; the message gives the cause
     */
    public static Map<String, String> parse(byte[] file) throws ParseException {
        var entries = new LinkedHashMap<String, String>();
        var json = new JsonReader(new StringReader(decode(file)));
        json.setStrictness(Strictness.STRICT);
        try {
            require(json.peek() == JsonToken.BEGIN_OBJECT, "the file must be a JSON object with sections");
            json.beginObject();
            while (json.hasNext()) {
                String section = json.nextName();
                require(json.peek() == JsonToken.BEGIN_OBJECT, section + " must be a section, which is a JSON object");
                readTexts(json, section + ":", entries);
            }
            json.endObject();
            require(json.peek() == JsonToken.END_DOCUMENT, "the file continues after the JSON object");
        } catch (IOException e) {
            Matcher position = ERROR_POSITION.matcher(String.valueOf(e.getMessage()));
            throw new ParseException(
                    "the file is not valid JSON" + (position.find() ? " at " + position.group() : "")
                            + (entries.isEmpty()
                                    ? ""
                                    : ", after " + entries.lastEntry().getKey()),
                    0);
        }
        return entries;
    }

    /** Reads the texts of a JSON object. The keys of nested objects are joined with dots, as in i18next. */
    private static void readTexts(JsonReader json, String prefix, Map<String, String> entries)
            throws IOException, ParseException {
        json.beginObject();
        while (json.hasNext()) {
            String key = prefix + json.nextName();
            if (key.length() > KEY_CHARS_MAX) {
                throw new ParseException(key.substring(0, KEY_CHARS_MAX) + "… is too long for a key", 0);
            }
            switch (json.peek()) {
                case BEGIN_OBJECT -> readTexts(json, key + ".", entries);
                case NULL -> json.nextNull();
                case STRING -> require(entries.put(key, json.nextString()) == null, key + " occurs twice");
                default -> throw new ParseException(key + " must be a text in quotation marks", 0);
            }
        }
        json.endObject();
    }

    /** Decodes UTF-8, or UTF-16 with a byte order mark. Gson skips the byte order mark of UTF-8. */
    private static String decode(byte[] file) throws ParseException {
        require(file.length > 0, "the file is empty");
        boolean isUtf16 = file[0] == (byte) 0xff || file[0] == (byte) 0xfe;
        String text = new String(file, isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
        int invalidIndex = Math.max(text.indexOf('\ufffd'), text.indexOf(0));
        if (invalidIndex >= 0) {
            long line = text.substring(0, invalidIndex + 1).lines().count();
            throw new ParseException(
                    "line " + line + " has an unreadable character; save the file as UTF-8", invalidIndex);
        }
        return text;
    }

    private static void require(boolean condition, String problem) throws ParseException {
        if (!condition) {
            throw new ParseException(problem, 0);
        }
    }
}
