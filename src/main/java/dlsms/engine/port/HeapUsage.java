package dlsms.engine.port;

/**
 * How full a node's heap is.
 *
 * @param liveBytes what remained after the latest full garbage collection
 * @param capacityBytes the part of the heap that can hold long-lived objects
 */
public record HeapUsage(long liveBytes, long capacityBytes) {

    /** The usage of a node that reports none. It never exceeds a threshold. */
    public static final HeapUsage UNKNOWN = new HeapUsage(0, 0);

    /** The shares of the capacity at which the cluster acts. */
    public enum Threshold {
        WARNING(60),
        /** Large imports stop early enough to leave room for the users' own reservations. */
        NO_IMPORTS(85),
        FULL(90);

        private final int percent;

        Threshold(int percent) {
            this.percent = percent;
        }
    }

    public long bytesAt(Threshold threshold) {
        return capacityBytes / 100 * threshold.percent;
    }

    public boolean exceeds(Threshold threshold) {
        return capacityBytes > 0 && liveBytes > bytesAt(threshold);
    }

    public HeapUsage plus(long bytes) {
        return new HeapUsage(liveBytes + bytes, capacityBytes);
    }

    /** Returns a value for {@code DLSMS_HEAP} with which this much data causes no warning. */
    public String recommendedSetting() {
        long stepMib = 256;
        long youngGenerationMib = 40;
        return Math.ceilDiv(2 * (liveBytes >> 20) + youngGenerationMib, stepMib) * stepMib + "m";
    }
}
