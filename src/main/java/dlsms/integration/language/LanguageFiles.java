package dlsms.integration.language;

import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads language files, which have the format i18next JSON v4. */
final class LanguageFiles {

    private static final String FOLDER = "/dlsms/languages";
    private static final String EXTENSION = ".json";

    private LanguageFiles() {}

    /** Reads all files that are part of the program. */
    static List<Language> bundled() {
        URI english = URI.create(
                LanguageFiles.class.getResource(FOLDER + "/en" + EXTENSION).toString());
        try {
            if (english.getScheme().equals("file")) {
                return readFolder(Path.of(english).getParent());
            }
            try (FileSystem jar = FileSystems.newFileSystem(english, Map.of())) {
                return readFolder(jar.getPath(FOLDER));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the language files can't be read", e);
        }
    }

    private static List<Language> readFolder(Path folder) throws IOException {
        var languages = new ArrayList<Language>();
        try (var files = Files.newDirectoryStream(folder, "*" + EXTENSION)) {
            for (Path file : files) {
                String tag =
                        file.getFileName().toString().replace(EXTENSION, "").replace('_', '-');
                languages.add(parse(tag, Files.readString(file)));
            }
        }
        return languages;
    }

    /** Parses a file. Empty texts are skipped, because translation tools write them for untranslated keys. */
    static Language parse(String tag, String json) {
        var sections = new LinkedHashMap<String, Map<String, String>>();
        JsonParser.parseString(json).getAsJsonObject().asMap().forEach((name, section) -> {
            var texts = new LinkedHashMap<String, String>();
            section.getAsJsonObject().asMap().forEach((key, text) -> texts.put(key, text.getAsString()));
            texts.values().removeIf(String::isEmpty);
            sections.put(name, texts);
        });
        return new Language(tag, sections);
    }
}
