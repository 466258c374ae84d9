package dlsms.sim;

/** A source of random durations for a simulated operation. */
interface Latency {
    long nextMicros();
}
