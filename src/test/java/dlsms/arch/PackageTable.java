package dlsms.arch;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The package table, parsed from docs/contributing/architecture.md, which is the source of truth. */
record PackageTable(SortedMap<String, Row> rows) {

    /** The project packages and the libraries that one package may import. */
    record Row(Set<String> imports, Set<String> libraries) {}

    static PackageTable read() {
        var rows = new TreeMap<String, Row>();
        for (String line : lines(Path.of("docs/contributing/architecture.md"))) {
            List<String> cells =
                    Arrays.stream(line.split("\\|")).map(String::strip).toList();
            if (cells.size() == 5 && cells.get(1).matches("`[a-z0-9.]+`")) {
                String name = shortName(cells.get(1).replace("`", ""));
                rows.put(name, new Row(words(cells.get(3)), words(cells.get(4))));
            }
        }
        // Permission to import a package, such as model, includes its subpackages.
        rows.forEach((name, row) -> rows.keySet().stream()
                .filter(sub -> sub.contains(".") && row.imports().contains(parent(sub)))
                .filter(sub -> !parent(name).equals(parent(sub)))
                .toList()
                .forEach(row.imports()::add));
        return new PackageTable(rows);
    }

    /** Returns a package's name without the folder that only groups packages. */
    static String shortName(String name) {
        return name.replaceFirst("^(feature|integration|core|net|engine)\\.", "");
    }

    Set<String> importsOf(String name) {
        return rows.get(name).imports();
    }

    private static String parent(String name) {
        return name.split("\\.")[0];
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Set<String> words(String cell) {
        return Stream.of(cell.split(" "))
                .filter(word -> !word.equals("–"))
                .collect(TreeSet::new, Set::add, Set::addAll);
    }
}
