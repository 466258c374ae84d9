package dlsms.integration.sheet;

import dlsms.integration.sheet.text.RawRows;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Decides which of a file's first rows has the column titles. Unless the user names a row, this is the first row that
 * is not a heading above the table. Mapping that row's columns never changes it; only a mapping that names another
 * row's titles does.
 */
final class TitleRowFinder {

    private static final Pattern DIGITS = Pattern.compile("[0-9]+");
    private static final Pattern WORD = Pattern.compile("\\p{L}{4}");

    /** The number of rows below a candidate that show what its columns hold. */
    private static final int SAMPLED_ROWS = 2;

    private static final int LETTERS = 26;

    private final List<RawRows.Row> rows;
    private final BiFunction<List<String>, Mapping, HeaderRow> parser;

    /**
     * @param filledCount the number of cells that are not empty
     * @param knownCount the number of different columns that the cells name
     * @param hasKey whether the cells name a column that the table needs
     * @param isAboveCodes whether a cell that names a column is above codes, as "Seat" is above 1 and 2
     */
    private record Candidate(
            int index, RawRows.Row row, long filledCount, int knownCount, boolean hasKey, boolean isAboveCodes) {}

    /** @param parser interprets a row's cells as titles */
    TitleRowFinder(List<RawRows.Row> top, BiFunction<List<String>, Mapping, HeaderRow> parser) {
        this.rows = top.stream().filter(row -> !row.cells().isEmpty()).toList();
        this.parser = parser;
    }

    /** Returns the row of titles, or empty if there is no row, or the row that the mapping names has no cells. */
    Optional<RawRows.Row> find(Mapping mapping) {
        // A file of skipped rows lacks the original's headings, but is imported with the original's mapping.
        Optional<RawRows.Row> skippedRowsTitles = rows.stream()
                .limit(1)
                .filter(row -> row.cells().contains(SkippedRowsFile.REASON_COLUMN_TITLE))
                .findFirst();
        if (skippedRowsTitles.isPresent()) {
            return skippedRowsTitles;
        }
        if (!mapping.hasTitles()) {
            return rows.isEmpty() ? Optional.empty() : Optional.of(columnLetters());
        }
        if (mapping.titleRow() > 0) {
            return rows.stream()
                    .filter(row -> row.number() == mapping.titleRow())
                    .findFirst();
        }
        return IntStream.range(0, rows.size())
                .mapToObj(this::toCandidate)
                .reduce((earlier, later) -> isHeadingAbove(earlier, later) ? later : earlier)
                .map(detected -> findRowWithMappedTitles(detected.row(), mapping));
    }

    /** Returns a row 0 that titles the columns as a spreadsheet does. */
    private RawRows.Row columnLetters() {
        int width = rows.stream()
                .mapToInt(row -> Math.max(row.cells().size(), row.fieldCount()))
                .max()
                .orElseThrow();
        List<String> letters =
                IntStream.range(0, width).mapToObj(TitleRowFinder::letters).toList();
        return new RawRows.Row(0, letters, Map.of(), false, rows.getFirst().fieldCount());
    }

    private static String letters(int position) {
        return (position < LETTERS ? "" : letters(position / LETTERS - 1)) + (char) ('A' + position % LETTERS);
    }

    /**
     * Returns whether the detected row may be an entry. Values such as "Blocked" or "Desk" are also titles, so a single
     * known title proves nothing. A row is beyond doubt if no cell resembles one below it, and it names either a column
     * in every cell, or the key column and another one. The user's mapping is no evidence, because it can name values.
     */
    boolean isInDoubt(RawRows.Row titles, Mapping mapping) {
        HeaderRow known = parser.apply(titles.cells(), Mapping.NONE);
        int knownCount = known.columns().size();
        boolean isRecognized = knownCount == countFilled(titles) || known.hasKey() && knownCount > 1;
        return isDetected(titles, mapping)
                && (!isRecognized
                        || IntStream.range(0, titles.cells().size())
                                .anyMatch(position -> resemblesCellBelow(titles, position)));
    }

    /** Returns whether the user has mapped a title of the detected row that resembles a cell below it. */
    boolean hasMappedValue(RawRows.Row titles, Mapping mapping) {
        Set<Integer> known =
                parser.apply(titles.cells(), Mapping.NONE).columns().keySet();
        return isDetected(titles, mapping)
                && parser.apply(titles.cells(), mapping).columns().keySet().stream()
                        .anyMatch(position -> !known.contains(position) && resemblesCellBelow(titles, position));
    }

    private boolean resemblesCellBelow(RawRows.Row titles, int position) {
        String shape = shapeOf(titles.cell(position));
        return !shape.isEmpty()
                && rows.stream()
                        .filter(row ->
                                row.number() > titles.number() && !row.cells().equals(titles.cells()))
                        .anyMatch(row -> shapeOf(row.cell(position)).equals(shape));
    }

    private static boolean isDetected(RawRows.Row titles, Mapping mapping) {
        return mapping.hasTitles()
                && mapping.titleRow() == 0
                && !titles.cells().contains(SkippedRowsFile.REASON_COLUMN_TITLE);
    }

    /** Returns what the values of one column have in common: being an address, or the pattern of letters and digits. */
    private static String shapeOf(String cell) {
        if (cell.indexOf('@') > 0) {
            return "@";
        }
        return DIGITS.matcher(cell).find()
                ? DIGITS.matcher(cell).replaceAll("0").replaceAll("\\p{L}+", "a")
                : cell;
    }

    private Candidate toCandidate(int index) {
        RawRows.Row row = rows.get(index);
        HeaderRow titles = parser.apply(row.cells(), Mapping.NONE);
        List<RawRows.Row> below = rows.subList(index + 1, Math.min(index + 1 + SAMPLED_ROWS, rows.size()));
        return new Candidate(
                index,
                row,
                countFilled(row),
                Set.copyOf(titles.columns().values()).size(),
                titles.hasKey(),
                !below.isEmpty()
                        && titles.columns().keySet().stream()
                                .anyMatch(position -> below.stream().allMatch(each -> isCode(each.cell(position)))));
    }

    private static long countFilled(RawRows.Row row) {
        return row.cells().stream().filter(cell -> !cell.isEmpty()).count();
    }

    /** Returns whether the earlier row is a heading or a note, and the later row is more likely to have the titles. */
    private boolean isHeadingAbove(Candidate earlier, Candidate later) {
        boolean isBetterKnown = later.knownCount() > earlier.knownCount() || later.hasKey() && !earlier.hasKey();
        boolean isAllKnown = later.filledCount() > 1 && later.knownCount() == later.filledCount();
        if (isBetterKnown && (isAllKnown || later.filledCount() >= 2 * earlier.filledCount())) {
            return true;
        }
        if (isLikeData(later, earlier)) {
            return false;
        }
        if (later.isAboveCodes()
                && !earlier.isAboveCodes()
                && later.knownCount() >= earlier.knownCount()
                && !later.row().cells().equals(earlier.row().cells())) {
            return true;
        }
        if (later.filledCount() > earlier.filledCount()) {
            return isBetterKnown || later.knownCount() == earlier.knownCount() && !earlier.hasKey();
        }
        return isBetterKnown && (later.hasKey() || !earlier.hasKey() && 2L * later.knownCount() >= later.filledCount());
    }

    /**
     * Returns whether a row is the last, or resembles another row below the presumed titles. Shorter rows above it
     * don't count, because they may be headings.
     */
    private boolean isLikeData(Candidate candidate, Candidate titles) {
        List<String> cells = candidate.row().cells();
        return candidate.index() == rows.size() - 1
                || rows.stream()
                        .skip(titles.index() + 1L)
                        .filter(row ->
                                row.number() > candidate.row().number() || countFilled(row) >= candidate.filledCount())
                        .filter(row -> !row.cells().equals(cells)) // reports repeat their titles on each page
                        .anyMatch(row -> IntStream.range(0, cells.size())
                                .anyMatch(position ->
                                        areAlike(cells.get(position), row.cell(position), candidate.isAboveCodes())));
    }

    /**
     * Returns whether two cells differ at most in their numbers, or the first is a code such as C1 beside a number.
     *
     * @param mayBeTitle whether a code may be a title such as "Q1" or "2027", and so must have the other cell's form
     */
    private static boolean areAlike(String cell, String other, boolean mayBeTitle) {
        if (mayBeTitle && isCode(cell)) {
            return cell.replaceAll("[0-9]", "0").equals(other.replaceAll("[0-9]", "0"));
        }
        return isCode(cell)
                ? DIGITS.matcher(other).find()
                : !cell.isEmpty()
                        && DIGITS.matcher(cell)
                                .replaceAll("0")
                                .equals(DIGITS.matcher(other).replaceAll("0"));
    }

    private static boolean isCode(String cell) {
        return DIGITS.matcher(cell).find() && !WORD.matcher(cell).find();
    }

    /** Returns the detected row, unless the mapping names titles that it lacks and that another row has. */
    private RawRows.Row findRowWithMappedTitles(RawRows.Row detected, Mapping mapping) {
        HeaderRow titles = parser.apply(detected.cells(), mapping);
        if (titles.missingTitleCount() == 0) {
            return detected;
        }
        record Match(RawRows.Row row, HeaderRow titles) {}
        return rows.stream()
                .map(row -> new Match(row, parser.apply(row.cells(), mapping)))
                .filter(other -> other.titles().missingTitleCount() < titles.missingTitleCount()
                        && (other.titles().hasKey() == titles.hasKey()
                                ? other.titles().columns().size()
                                        >= titles.columns().size()
                                : other.titles().hasKey()))
                .max(Comparator.comparing(other -> other.titles().columns().size()))
                .map(Match::row)
                .orElse(detected);
    }
}
