package dlsms.feature.imports;

import dlsms.feature.imports.table.ImportOptions;

/** What staff choose for an import in a test. */
public record Choices(boolean skipConflicts, boolean removeMissing) {

    public static final Choices NONE = new Choices(false, false);
    public static final ImportOptions PREVIEW = NONE.toOptions(true);
    public static final ImportOptions IMPORT = NONE.toOptions(false);

    public ImportOptions toOptions(boolean validateOnly) {
        return new ImportOptions(validateOnly, false, skipConflicts, removeMissing, false);
    }
}
