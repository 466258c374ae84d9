package dlsms.feature.imports.table;

import dlsms.integration.sheet.Mapping;
import dlsms.integration.sheet.SheetFile;
import dlsms.integration.sheet.SheetReader;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import java.nio.charset.Charset;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * Turns an uploaded file and its mapping into a table with known columns. Every import reads its file in this way.
 *
 * @param kind the name of the kind of records, as used in log messages and in {@link ProductMappings}
 * @param isRemarkLine recognizes lines that aren't data. Runs before the mapping replaces cell values and adds fixed
 *     values
 * @param prepare skips rows or adds remarks. Runs after the mapping has been applied, and before the names of
 *     places are replaced by their ids
 */
public record TableSource(
        String kind,
        SheetReader reader,
        Predicate<SheetFile.Line> isRemarkLine,
        BiFunction<SheetFile.Table, Mapping, SheetFile.Table> prepare) {

    public TableSource(String kind, SheetReader reader, Predicate<SheetFile.Line> isRemarkLine) {
        this(kind, reader, isRemarkLine, (table, mapping) -> table);
    }

    /** Returns a source that also recognizes the columns by what the pages call them. */
    TableSource withLabels(ColumnLabels labels) {
        return new TableSource(kind, reader.withLabels(labels::of), isRemarkLine, prepare);
    }

    SheetReader readerWith(Mapping mapping) {
        return reader.withMappings(mapping, ProductMappings.of(kind));
    }

    /** Finds the columns and skips the remark lines. Cell values are not mapped yet. */
    public SheetFile read(byte[] bytes, Optional<Charset> encoding, Mapping mapping) {
        SheetFile file = readAllRows(bytes, encoding, mapping);
        return file instanceof SheetFile.Table table ? table.withoutRows(isRemarkLine) : file;
    }

    SheetFile readAllRows(byte[] bytes, Optional<Charset> encoding, Mapping mapping) {
        SheetFile file = readerWith(mapping).read(bytes, encoding);
        return file instanceof SheetFile.Table table && !mapping.columns().isEmpty()
                ? table.withDefaultProduct(ProductMappings.forUnknownProduct(kind))
                : file;
    }

    void validateMapping(Mapping mapping) {
        mapping.columns().values().stream().filter(name -> !name.isEmpty()).forEach(name -> checkName("columns", name));
        mapping.words().forEach(word -> checkName("words", word.column()));
        for (String name : mapping.fixedValues().keySet()) {
            checkName("fixed_values", name);
            if (mapping.columns().containsValue(name)) {
                throw invalidInput(
                        "fixed_values", "'" + name + "' has both a mapped column and a fixed value: choose one");
            }
        }
    }

    private void checkName(String field, String name) {
        if (!reader.columnNames().contains(name)) {
            throw invalidInput(
                    field, "there is no column '" + name + "'. Names are " + String.join(", ", reader.columnNames()));
        }
    }

    private static FailureException invalidInput(String field, String why) {
        return new FailureException(Failure.Invalid.of(Failure.InvalidReason.BAD_VALUE, field, why));
    }
}
