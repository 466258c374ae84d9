package dlsms.feature.imports.table;

/**
 * What staff choose for an import. Each kind of table uses the options that concern it.
 *
 * @param validateOnly whether to report the changes without making them
 * @param cancelReservations whether new opening hours cancel the reservations that can't move; otherwise such
 *     reservations prevent the import
 * @param skipConflicts whether to leave out future reservations that break a rule
 * @param removeMissing whether to delete the loans, or the reservations in the file's period, that the report lists as
 *     missing
 * @param removeAllMissing whether to also delete missing reservations outside the file's period, unless they have begun
 */
public record ImportOptions(
        boolean validateOnly,
        boolean cancelReservations,
        boolean skipConflicts,
        boolean removeMissing,
        boolean removeAllMissing) {}
