package dlsms.core.storage;

/**
 * The newest log entry that set the state's time back. The time stamps of all records written before this entry are
 * capped at the new time.
 *
 * @param index index of the entry; 0 if the time was never set back
 * @param stampMicros the new time that the entry set
 */
public record LatestTimeReset(long index, long stampMicros) {

    public static final LatestTimeReset NEVER = new LatestTimeReset(0, 0);
}
