package dlsms.feature.reports;

/** Accumulates seat minutes for a report. Not thread-safe. */
public final class SeatMinutes {

    private long open;
    private long pastOpen;
    private long lent;
    private long pastLent;
    private long reserved;
    private long used;

    void addOpen(long minutes, boolean isLent) {
        open += isLent ? 0 : minutes;
        lent += isLent ? minutes : 0;
    }

    void addPast(long minutes, boolean isLent) {
        pastOpen += isLent ? 0 : minutes;
        pastLent += isLent ? minutes : 0;
    }

    void addReserved(long minutes) {
        reserved += minutes;
    }

    void addUsed(long minutes) {
        used += minutes;
    }

    void add(SeatMinutes other) {
        open += other.open;
        pastOpen += other.pastOpen;
        lent += other.lent;
        pastLent += other.pastLent;
        reserved += other.reserved;
        used += other.used;
    }

    /** Returns the minutes in which seats were open for reservations. */
    public long open() {
        return open;
    }

    public long pastOpen() {
        return pastOpen;
    }

    /** Returns the minutes within opening hours in which seats were lent. These do not count as open. */
    public long lent() {
        return lent;
    }

    public long pastLent() {
        return pastLent;
    }

    public long reserved() {
        return reserved;
    }

    /** Returns the minutes in which seats were occupied. */
    public long used() {
        return used;
    }
}
