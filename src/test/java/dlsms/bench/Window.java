package dlsms.bench;

/**
 * One measurement interval.
 *
 * @param generatorCpuSeconds the CPU time of this process
 * @param backlog the number of calls that were due but unanswered at the end
 */
record Window(double seconds, Meter.Reading reading, double generatorCpuSeconds, long backlog, Usage usage) {

    double perSecond() {
        return reading.definiteCount() / seconds;
    }

    /** Returns a latency percentile in milliseconds, or NaN if no call was answered. */
    double millis(double percentile) {
        return reading.definiteCount() == 0
                ? Double.NaN
                : reading.microseconds().getValueAtPercentile(percentile) / 1e3;
    }

    /** Divides a total by the number of answered calls. Returns NaN if there were none. */
    double perCall(double total) {
        return reading.definiteCount() == 0 ? Double.NaN : total / reading.definiteCount();
    }

    /** Returns the number of refused or failed calls. */
    long errors() {
        return reading.errors().values().stream().mapToLong(x -> x).sum();
    }
}
