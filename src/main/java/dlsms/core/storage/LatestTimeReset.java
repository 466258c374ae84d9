package dlsms.core.storage;

/**
 * The newest entry that set the state's time back. Records with a later time stamp from before that entry count as
 * stamped at that moment.
 *
 * @param index index of the entry; 0 if the time was never set back
 * @param stampMicros the time from that entry on
 */
public record LatestTimeReset(long index, long stampMicros) {

    public static final LatestTimeReset NEVER = new LatestTimeReset(0, 0);
}
