package dlsms.integration.sheet;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/**
 * Decides which of a file's first rows has the column titles. Unless the user names a row, this is the first row that
 * is not a heading above the table. The user's mapping has no say in that, so the row stays the same while its columns
 * are being mapped.
 */
final class TitleRowFinder {

    /** So many known titles are convincing even if most of a row's titles are unknown. */
    private static final int CONVINCING_TITLES_MIN = 3;

    private final List<RawRows.Row> rows;
    private final BiFunction<List<String>, Mapping, HeaderRow> parser;

    /**
     * @param filledCount the number of cells that are not empty
     * @param knownCount the number of different columns that the cells name
     * @param hasKey whether the cells name a column that the table needs
     */
    private record Candidate(int index, RawRows.Row row, long filledCount, int knownCount, boolean hasKey) {}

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

    private Candidate toCandidate(int index) {
        RawRows.Row row = rows.get(index);
        HeaderRow titles = parser.apply(row.cells(), Mapping.NONE);
        return new Candidate(
                index,
                row,
                row.cells().stream().filter(cell -> !cell.isEmpty()).count(),
                Set.copyOf(titles.columns().values()).size(),
                titles.hasKey());
    }

    /** Returns whether the earlier row is a heading or a note, and the later row is more likely to have the titles. */
    private boolean isHeadingAbove(Candidate earlier, Candidate later) {
        boolean isBetterKnown = later.knownCount() > earlier.knownCount() || later.hasKey() && !earlier.hasKey();
        boolean isAllKnown = later.filledCount() > 1 && later.knownCount() == later.filledCount();
        if (isBetterKnown && (isAllKnown || later.filledCount() >= 2 * earlier.filledCount())) {
            return true;
        }
        if (resemblesRowsBelow(later)) {
            return false;
        }
        if (later.filledCount() > earlier.filledCount()) {
            return isBetterKnown || later.knownCount() == earlier.knownCount() && !earlier.hasKey();
        }
        boolean isConvincing = later.knownCount() >= CONVINCING_TITLES_MIN
                || 2L * later.knownCount() >= later.filledCount()
                || isSetApart(earlier);
        return isBetterKnown && isConvincing && (later.hasKey() || !earlier.hasKey());
    }

    /** Returns whether the row is like data: it is the last, or shares a value or digits with a cell further down. */
    private boolean resemblesRowsBelow(Candidate candidate) {
        List<String> cells = candidate.row().cells();
        List<RawRows.Row> below = rows.stream()
                .skip(candidate.index() + 1L)
                .filter(row -> !row.cells().equals(cells)) // reports repeat their titles on each page
                .toList();
        return below.isEmpty()
                || below.stream()
                        .anyMatch(row -> IntStream.range(0, cells.size())
                                .anyMatch(position -> areAlike(cells.get(position), row.cell(position))));
    }

    private static boolean areAlike(String cell, String other) {
        return !cell.isEmpty() && cell.equals(other) || hasDigit(cell) && hasDigit(other);
    }

    /** Returns whether the row has a number or a date, or is followed by an empty row. */
    private boolean isSetApart(Candidate candidate) {
        return candidate.row().cells().stream().anyMatch(TitleRowFinder::hasDigit)
                || rows.get(candidate.index() + 1).number() > candidate.row().number() + 1;
    }

    private static boolean hasDigit(String cell) {
        return cell.chars().anyMatch(Character::isDigit);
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
                        && other.titles().columns().size() >= titles.columns().size()
                        && (other.titles().hasKey() || !titles.hasKey()))
                .max(Comparator.comparing(other -> other.titles().columns().size()))
                .map(Match::row)
                .orElse(detected);
    }
}
