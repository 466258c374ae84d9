package dlsms.feature.reports;

/** Accumulates seat minutes for a report. Not thread-safe. */
public final class SeatMinutes {

    private long openMinutes;
    private long elapsedOpenMinutes;
    private long lentMinutes;
    private long elapsedLentMinutes;
    private long reservedMinutes;
    private long usedMinutes;

    void addOpen(long minutes, boolean isLent) {
        openMinutes += isLent ? 0 : minutes;
        lentMinutes += isLent ? minutes : 0;
    }

    void addElapsed(long minutes, boolean isLent) {
        elapsedOpenMinutes += isLent ? 0 : minutes;
        elapsedLentMinutes += isLent ? minutes : 0;
    }

    void addReserved(long minutes) {
        reservedMinutes += minutes;
    }

    void addUsed(long minutes) {
        usedMinutes += minutes;
    }

    void add(SeatMinutes other) {
        openMinutes += other.openMinutes;
        elapsedOpenMinutes += other.elapsedOpenMinutes;
        lentMinutes += other.lentMinutes;
        elapsedLentMinutes += other.elapsedLentMinutes;
        reservedMinutes += other.reservedMinutes;
        usedMinutes += other.usedMinutes;
    }

    /** Returns the minutes in which seats were open for reservations. */
    public long open() {
        return openMinutes;
    }

    public long pastOpen() {
        return elapsedOpenMinutes;
    }

    /** Returns the minutes within opening hours in which seats were lent. These do not count as open. */
    public long lent() {
        return lentMinutes;
    }

    public long pastLent() {
        return elapsedLentMinutes;
    }

    public long reserved() {
        return reservedMinutes;
    }

    /** Returns the minutes in which seats were occupied. */
    public long used() {
        return usedMinutes;
    }
}
